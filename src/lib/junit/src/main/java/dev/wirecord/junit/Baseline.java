package dev.wirecord.junit;

/**
 * How the clients behave without a fault.
 *
 * @param becomesQuiet false if they work without pause, so that the number of records depends on timing
 * @param commitsPromptly false if a consumer holds records without committing while the test waits, as with auto-commit
 * @param records the number of records that were written or delivered
 * @param expectations those of a strict sweep
 */
record Baseline(boolean becomesQuiet, boolean commitsPromptly, long records, Expectations expectations) {

    /** What a run assumes before a clean run has shown otherwise. */
    static final Baseline UNKNOWN = new Baseline(true, true, 0, Expectations.NONE);

    Baseline with(Expectations newExpectations) {
        return new Baseline(becomesQuiet, commitsPromptly, records, newExpectations);
    }
}
