package dev.wirecord.explorer.command;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Delays the JVM's exit on SIGINT, SIGTERM or SIGHUP until a command has closed its resources, and then this object. */
final class GracefulShutdown implements AutoCloseable {

    /** Longer than the proxy takes to drain acks=0 requests and the printer to finish. */
    private static final long TIMEOUT_SECONDS = 15;

    private final CompletableFuture<Boolean> requested = new CompletableFuture<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final CountDownLatch wakeUp = new CountDownLatch(1);
    private final Thread hook = new Thread(this::delayExit, "wirecord-shutdown");

    GracefulShutdown() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Asks the command to stop. */
    void request() {
        requested.complete(true);
        wakeUp.countDown();
    }

    /** Waits until the command is asked to stop. */
    void await() throws InterruptedException {
        wakeUp.await();
    }

    /** Waits until a task is done or the command is asked to stop. */
    void awaitUnlessRequested(CompletableFuture<?> task) {
        CompletableFuture.anyOf(task, requested).join();
    }

    private void delayExit() {
        request();
        closed.completeOnTimeout(false, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        closed.complete(true);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The hook is already running, and has just been released.
        }
    }
}
