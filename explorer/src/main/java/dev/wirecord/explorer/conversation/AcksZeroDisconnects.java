package dev.wirecord.explorer.conversation;

/** Enables the connection events that only findings use. It keeps this option out of the API of {@link SavedConversation}. */
public final class AcksZeroDisconnects {

    private AcksZeroDisconnects() {}

    /** Makes a capture report a broker's disconnect after a Produce request with acks=0. Has no effect on a recording. */
    public static void enable(SavedConversation traffic) {
        traffic.reportAcksZeroDisconnects();
    }
}
