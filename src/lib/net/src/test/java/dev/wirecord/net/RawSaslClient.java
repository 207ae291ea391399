package dev.wirecord.net;

import dev.wirecord.net.internal.transport.Endpoint;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** Sends raw SASL tokens, and requests that kafka-clients encodes. Frames are pipelined until the next read. */
final class RawSaslClient implements Closeable {

    private final Socket socket;
    private final DataOutputStream out;
    private int correlationId;

    RawSaslClient(String address) throws IOException {
        Endpoint endpoint = Endpoint.parse(address);
        socket = new Socket(endpoint.host(), endpoint.port());
        socket.setSoTimeout(20_000);
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    void sendHandshake(int version, String mechanism) throws IOException {
        sendRequest(version, new SaslHandshakeRequestData().setMechanism(mechanism));
    }

    void sendRequest(int version, ApiMessage body) throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, "raw", ++correlationId);
        send(Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), body, (short) version)));
    }

    void send(byte[] payload) throws IOException {
        out.writeInt(payload.length);
        out.write(payload);
    }

    /** Reads a response whose body starts with an error code. */
    int readErrorCode() throws IOException {
        return ByteBuffer.wrap(read().orElseThrow()).getShort(Integer.BYTES);
    }

    /** Reads the payload of the next frame; empty if the peer closes or resets the connection instead. */
    Optional<byte[]> read() throws IOException {
        out.flush();
        try {
            byte[] size = socket.getInputStream().readNBytes(Integer.BYTES);
            return size.length == 0
                    ? Optional.empty()
                    : Optional.of(socket.getInputStream()
                            .readNBytes(ByteBuffer.wrap(size).getInt()));
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
