package dev.wirecord.properties;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Checks that any two generations of a message that the lock has accepted can call each other, directly and through a gateway.
 * A generation lends its schema to the request and the response of an API, whose frames have no values.
 */
final class Connections {

    private static final int API_KEY = 2000;

    private record Ping() implements KafkaRequest<Pong> {}

    private record Pong() {}

    private static final class BorrowingCodec<T> extends MessageCodec<T> {
        private final T message;
        private final StructSchema body;

        BorrowingCodec(Class<T> recordType, T message, MessageType type, Generation generation) {
            super(
                    recordType,
                    recordType.getSimpleName(),
                    type,
                    API_KEY,
                    stableVersions(generation),
                    generation.codec().flexible(),
                    null);
            this.message = message;
            this.body = generation.codec().schema().body();
        }

        @Override
        protected MessageSchema createSchema() {
            return schemaOf(List.of(), false, body, "");
        }

        @Override
        protected T readMessage(Input in, int version) {
            return message;
        }

        @Override
        protected int writeMessage(Output out, int at, T value, int version) {
            return at;
        }
    }

    private Connections() {}

    /** Calls each generation's service from each other generation, in every version that both have released. */
    static void check(Releases releases) {
        List<Generation> generations = releases.generations().stream()
                .filter(generation -> generation.declaration().highestStable()
                        >= generation.declaration().versions().lowest())
                .toList();
        for (Generation served : generations.size() < 2 ? List.<Generation>of() : generations) {
            BlockingQueue<Integer> arrived = new LinkedBlockingQueue<>();
            try (KafkaServer service = KafkaServer.service()
                            .registry(registry(served))
                            .filter(Filter.serve(Ping.class, (_, context) -> {
                                arrived.add(context.apiVersion());
                                return completedFuture(new Pong());
                            }))
                            .start();
                    KafkaProxy gateway = KafkaProxy.builder(service.address())
                            .registry(registry(served))
                            .filter((request, _, next) -> next.send(request))
                            .start()) {
                for (Generation caller : generations) {
                    if (caller.number() != served.number()) {
                        call(caller, served, service.address(), arrived);
                        call(caller, served, gateway.address(), arrived);
                    }
                }
            }
        }
    }

    private static void call(Generation caller, Generation served, String address, BlockingQueue<Integer> arrived) {
        CodecRegistry registry = registry(caller);
        Versions common = stableVersions(caller).intersect(stableVersions(served));
        try (KafkaConnection client =
                KafkaConnection.to(address).registry(registry).open()) {
            for (int version = common.lowest(); version <= common.highest(); version++) {
                RequestHeader header = new RequestHeader(API_KEY, version, 1, "test");
                var call = client.sendFrame(ByteBuffer.wrap(new Frames(registry).encodeRequest(header, new Ping())));

                assertDoesNotThrow(call::join, caller + " calls " + served + " in version " + version);
                assertEquals(version, arrived.poll());
            }
        }
    }

    private static Versions stableVersions(Generation generation) {
        return Versions.range(
                generation.declaration().versions().lowest(),
                generation.declaration().highestStable());
    }

    private static CodecRegistry registry(Generation generation) {
        return CodecRegistry.of(
                new BorrowingCodec<>(Ping.class, new Ping(), MessageType.REQUEST, generation),
                new BorrowingCodec<>(Pong.class, new Pong(), MessageType.RESPONSE, generation));
    }
}
