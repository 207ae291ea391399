package dev.wirecord.kafka;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends a Fetch response with wire.md's recipe for a gathering write, and reads it with kafka-clients. */
class GatheringRecipeTest {

    private static final int CORRELATION_ID = 7;

    private final Frames frames = new Frames(CodecRegistry.of(new KafkaCodecs()));

    @Test
    void thePageShowsTheRecipe() {
        Page.read("reference/wire.md").assertShowsExamplesOf(getClass());
    }

    /** In version 4 the records are the last buffer, and in version 12 tag sections follow them. */
    @ParameterizedTest
    @ValueSource(shorts = {4, 12})
    void kafkaClientsReadsTheWholeFrame(short version) throws Exception {
        Records records =
                new RecordBatchBuilder().append(0, null, new byte[5_000_000]).build();

        ByteBuffer frame = sendAndReceive(version, fetchResponse(records));

        assertEquals(frame.capacity() - Integer.BYTES, frame.getInt());
        ByteBufferAccessor in = new ByteBufferAccessor(frame);
        assertEquals(
                CORRELATION_ID,
                new ResponseHeaderData(in, ApiKeys.FETCH.responseHeaderVersion(version)).correlationId());
        assertEquals(
                MemoryRecords.readableRecords(records.buffer()),
                new FetchResponseData(in, version)
                        .responses()
                        .get(0)
                        .partitions()
                        .get(0)
                        .records());
        assertFalse(frame.hasRemaining());
    }

    private ByteBuffer sendAndReceive(short version, FetchResponse response) throws Exception {
        InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(loopback);
                SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
            FutureTask<byte[]> received =
                    new FutureTask<>(() -> Channels.newInputStream(client).readAllBytes());
            new Thread(received).start();
            try (SocketChannel channel = server.accept()) {
                send(channel, ApiKeys.FETCH.id, version, new ResponseHeader(CORRELATION_ID), response);
            }
            return ByteBuffer.wrap(received.get(1, MINUTES));
        }
    }

    private void send(SocketChannel channel, int apiKey, int version, ResponseHeader header, FetchResponse response)
            throws IOException {
        // tag::gather[]
        ByteBuffer[] buffers = frames.gatherResponse(apiKey, version, header, response);
        while (buffers[buffers.length - 1].hasRemaining()) {
            channel.write(buffers);
        }
        // end::gather[]
    }

    private static FetchResponse fetchResponse(Records records) {
        return new FetchResponseBuilder()
                .responses(List.of(new FetchResponse_FetchableTopicResponseBuilder()
                        .topic("orders")
                        .partitions(List.of(new FetchResponse_PartitionDataBuilder()
                                .records(records)
                                .build()))
                        .build()))
                .build();
    }
}
