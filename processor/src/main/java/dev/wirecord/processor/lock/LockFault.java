package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.LockProblem;

/** What keeps a lock from being read. */
final class LockFault extends Exception {

    private static final long serialVersionUID = 1L;

    private final LockProblem problem;
    private final int line;
    private final String what;

    /**
     * A fault in a line.
     *
     * @param problem its sentences, which want to know the file, the line and what is there
     * @param line the number of the line, from 1
     */
    LockFault(LockProblem problem, int line, String what) {
        super(what);
        this.problem = problem;
        this.line = line;
        this.what = what;
    }

    LockProblem problem() {
        return problem;
    }

    int line() {
        return line;
    }

    String what() {
        return what;
    }
}
