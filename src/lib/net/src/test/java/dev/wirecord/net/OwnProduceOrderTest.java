package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterCall;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.FilterConnection;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.schema.MessageSchema;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a handler of a user's own Produce record holds back the connection's next request, as a broker does. */
class OwnProduceOrderTest {

    record Write(FieldValues values) implements OwnCodec.Message {}

    /** Version 3, without a client id, a transactional id or topics, and with acks=1 and a timeout of one second. */
    private static final String FRAME = "00000016 %04x 0003 00000001 ffff ffff 0001 000003e8 00000000";

    @ParameterizedTest
    @CsvSource({"ProduceRequest, 0, false", "MyProduceRequest, 0, false", "WriteRequest, 1000, true"})
    void onlyACustomApiOverlapsItsNextRequest(String name, int apiKey, boolean overlaps) {
        CodecRegistry registry = Catalog.REGISTRY.with(
                new OwnCodec<>(Write.class, like(Catalog.REGISTRY.request(0).schema(), name, apiKey)),
                new OwnCodec<>(
                        Written.class,
                        like(Catalog.REGISTRY.response(0).schema(), name.replace("Request", "Response"), apiKey)));
        AtomicInteger calls = new AtomicInteger();
        Filter pending = Filter.serve(Write.class, Written.class, (request, context) -> {
            calls.incrementAndGet();
            return new CompletableFuture<>();
        });
        FilterChain chain = FilterChain.of(pending).withConcurrentHandlers(true).withRegistry(registry);
        byte[] frame = HexFormat.of().parseHex(FRAME.formatted(apiKey).replace(" ", ""));

        try (FilterConnection connection = chain.connect(InetSocketAddress.createUnresolved("client", 1))) {
            FilterCall call = connection.handle(ByteBuffer.wrap(frame), request -> new CompletableFuture<>());

            assertEquals(1, calls.get());
            assertEquals(overlaps, call.forwarded().toCompletableFuture().isDone());
        }
    }

    record Written(FieldValues values) implements OwnCodec.Message {}

    private static MessageSchema like(MessageSchema kafka, String name, int apiKey) {
        return new MessageSchema(
                name, kafka.type(), apiKey, kafka.versions(), kafka.flexible(), List.of(), false, kafka.body(), "");
    }
}
