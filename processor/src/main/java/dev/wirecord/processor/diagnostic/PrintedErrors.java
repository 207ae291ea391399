package dev.wirecord.processor.diagnostic;

/** What all reporters of one compilation have printed, as far as other steps depend on it. */
public final class PrintedErrors {

    private final EclipseErrors eclipse = new EclipseErrors();
    private boolean hasEndedRounds;

    /** Returns the errors that were printed through Eclipse's compiler; none under javac. */
    public EclipseErrors eclipse() {
        return eclipse;
    }

    /** Returns whether an error makes the next round the last. Eclipse's compiler continues after errors. */
    public boolean hasEndedRounds() {
        return hasEndedRounds;
    }

    void endRounds() {
        hasEndedRounds = true;
    }
}
