package dev.wirecord.net.internal.transport;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The streams of a socket, which report their activity and limit the size of each system call.
 *
 * <p>The JDK copies socket I/O through a direct buffer per thread, as large as the largest call, and keeps it. Direct memory is
 * limited to the heap size by default, so with many connections the calls have to be small.
 */
final class SocketStreams {
    private static final int LARGE_CHUNK = 128 << 10;
    private static final int SMALL_CHUNK = 8 << 10;
    private static final long MAX_OPEN_WITH_LARGE_CHUNKS = Runtime.getRuntime().maxMemory() / 8 / LARGE_CHUNK;

    /** Counted over the JVM, as direct memory is. */
    private static final AtomicInteger OPEN = new AtomicInteger();

    final Activity activity = new Activity();
    final InputStream in;
    final OutputStream out;

    /** Counts before encryption, and omits a system call that is in progress. */
    final AtomicLong writtenBytes = new AtomicLong();

    SocketStreams(Socket socket) throws IOException {
        in = new Input(socket.getInputStream());
        out = new Output(socket.getOutputStream());
        OPEN.incrementAndGet();
    }

    /** Stops counting this socket. Call it once. */
    void release() {
        OPEN.decrementAndGet();
    }

    /** Returns whether so few sockets are open that each can afford large buffers. */
    static boolean areFewOpen() {
        return OPEN.get() <= MAX_OPEN_WITH_LARGE_CHUNKS;
    }

    private static int chunk(int length) {
        return Math.min(length, areFewOpen() ? LARGE_CHUNK : SMALL_CHUNK);
    }

    private final class Input extends FilterInputStream {
        Input(InputStream source) {
            super(source);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = super.read(bytes, offset, chunk(length));
            activity.touch();
            return count;
        }
    }

    private final class Output extends FilterOutputStream {
        Output(OutputStream target) {
            super(target);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                for (int written = 0; written < length; ) {
                    int count = chunk(length - written);
                    activity.setWriting(true);
                    this.out.write(bytes, offset + written, count);
                    written += count;
                    writtenBytes.addAndGet(count);
                }
            } finally {
                activity.setWriting(false);
            }
        }
    }
}
