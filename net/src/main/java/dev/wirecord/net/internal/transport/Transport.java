package dev.wirecord.net.internal.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.nio.ByteBuffer;

/** The bytes of one connection, with TLS around them or without. One thread reads, and one at a time writes. */
public final class Transport {

    private static final Logger LOG = System.getLogger(Transport.class.getName());

    private final Socket socket;

    /** The socket itself, or TLS around it. */
    private final Socket inner;

    Transport(Socket socket, Socket inner) {
        this.socket = socket;
        this.inner = inner;
    }

    public InputStream in() throws IOException {
        return inner.getInputStream();
    }

    public OutputStream out() throws IOException {
        return inner.getOutputStream();
    }

    public void write(ByteBuffer frame) throws IOException {
        out().write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
    }

    /** Says that nothing more will be written. The other side may still answer. */
    public void endOutput() throws IOException {
        inner.shutdownOutput();
    }

    /** Ends reading and writing at once. TLS says no goodbye, as it would wait for a thread that is stuck in a write. */
    public void close() {
        close(socket);
    }

    public static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot close", e);
        }
    }
}
