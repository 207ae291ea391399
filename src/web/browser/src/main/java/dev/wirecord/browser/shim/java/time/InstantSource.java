package dev.wirecord.browser.shim.java.time;

/** The time, which nobody asks of messages that are explained. */
public interface InstantSource {

    static InstantSource system() {
        return () -> Instant.EPOCH;
    }

    Instant instant();
}
