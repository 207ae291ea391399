package dev.wirecord.explorer.command;

import dev.wirecord.conversation.Exchange;
import java.io.PrintWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Prints the exchanges of a running proxy, and stops the command when its output is closed or fails.
 *
 * <p>Connections wait for their output, which applies back pressure. A write to a full pipe cannot be interrupted, so it happens
 * on a separate thread: otherwise a paused pager would keep connections from recording their in-flight requests at shutdown.
 */
final class LivePrinter implements Consumer<Exchange>, AutoCloseable {

    private static final long CLOSE_TIMEOUT_SECONDS = 3;

    private final Consumer<Exchange> printer;
    private final PrintWriter out;
    private final GracefulShutdown shutdown;

    // A connection may outlive close(), and that is not worth a warning.
    private final ExecutorService thread = new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new ThreadPoolExecutor.DiscardPolicy());

    LivePrinter(Consumer<Exchange> printer, PrintWriter out, GracefulShutdown shutdown) {
        this.printer = printer;
        this.out = out;
        this.shutdown = shutdown;
    }

    @Override
    public void accept(Exchange exchange) {
        shutdown.awaitUnlessRequested(CompletableFuture.runAsync(() -> print(exchange), thread));
    }

    private void print(Exchange exchange) {
        printer.accept(exchange);
        if (out.checkError() || StandardOutput.isAbandoned()) {
            shutdown.request();
        }
    }

    @Override
    public void close() {
        shutdown.request();
        thread.shutdown();
        try {
            thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
