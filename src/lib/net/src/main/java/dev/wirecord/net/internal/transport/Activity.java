package dev.wirecord.net.internal.transport;

import java.time.Duration;

/** Tracks for how long a connection has been idle. Thread-safe. */
public final class Activity {
    private volatile long last = System.nanoTime();
    private volatile boolean isWriting;
    private volatile boolean isBusy;

    void touch() {
        last = System.nanoTime();
    }

    void setWriting(boolean writing) {
        touch();
        isWriting = writing;
    }

    /** Marks the time in which this side handles a request, and so keeps the peer waiting. */
    public void setBusy(boolean busy) {
        touch();
        isBusy = busy;
    }

    /** Returns the time since bytes last moved. Handling a request does not count, unless the peer is not reading. */
    Duration idleTime() {
        return isBusy && !isWriting ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - last);
    }
}
