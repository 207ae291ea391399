package dev.wirecord.net.internal.transport;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.FrameDecoder;
import dev.wirecord.io.ReadLimits;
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
    private static final int SLICE = 1 << 16;

    /** What is done with each frame that arrives. */
    public interface FrameHandler {
        void handle(ByteBuffer frame) throws IOException;
    }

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

    /**
     * Reads a client's frames until it has no more to say.
     *
     * @throws MalformedMessageException when what arrives is not Kafka's protocol
     */
    public void read(ReadLimits limits, FrameHandler handler) throws IOException {
        FrameDecoder decoder = new FrameDecoder(limits);
        InputStream in = in();
        byte[] slice = new byte[SLICE];
        int length = in.read(slice);
        ProtocolDetector.refuseClient(slice, length);
        for (; length >= 0; length = in.read(slice)) {
            for (ByteBuffer frame : decoder.feed(ByteBuffer.wrap(slice, 0, length))) {
                handler.handle(frame);
            }
        }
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
