package dev.wirecord.net.internal.transport;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Creates daemon threads for socket I/O. */
public final class Threads {

    private Threads() {}

    public static ExecutorService named(String name) {
        return Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }
}
