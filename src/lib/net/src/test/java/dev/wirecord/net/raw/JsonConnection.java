package dev.wirecord.net.raw;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.net.internal.transport.Endpoint;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/** A socket with one request in flight. It reconnects after the broker has closed it. */
final class JsonConnection implements Closeable {

    private static final int TIMEOUT_MS = 60_000;

    private final Endpoint broker;
    private Socket socket = new Socket();

    JsonConnection(String address) {
        broker = Endpoint.parse(address);
    }

    void write(ApiKeys api, int version, ByteBuffer body) throws IOException {
        if (!socket.isConnected() || socket.isClosed()) {
            socket = new Socket(broker.host(), broker.port());
            socket.setSoTimeout(TIMEOUT_MS);
        }
        RequestHeader header = new RequestHeader(api, (short) version, "raw", 1);
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer();
        int size = head.remaining() + body.remaining();
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + size)
                        .putInt(size)
                        .put(head)
                        .put(body)
                        .array());
    }

    /** Returns the response, or <code>{connection: 'closed'}</code>. */
    ObjectNode read(ApiKeys api, int version) throws IOException {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            ResponseHeader.parse(response, api.responseHeaderVersion((short) version));
            return JsonCodec.decode(api, version, response);
        } catch (EOFException e) {
            close();
            return JsonCodec.JSON.createObjectNode().put("connection", "closed");
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
