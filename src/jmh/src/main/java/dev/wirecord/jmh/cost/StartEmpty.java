package dev.wirecord.jmh.cost;

import java.io.IOException;

/** Does nothing, so that {@link FirstValueCost} can subtract the start of the JVM. */
final class StartEmpty {

    /** The byte that ends the output of a program. No warning of the JVM contains it. */
    static final int DONE = 0;

    private StartEmpty() {}

    public static void main(String[] args) throws IOException {
        awaitMeasurement();
    }

    /** Tells the parent process that the work is done, and stays alive so that it can read the CPU time. */
    static void awaitMeasurement() throws IOException {
        System.out.write(DONE);
        System.out.flush();
        System.in.readAllBytes();
    }
}
