package dev.wirecord.upgrade;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.oracle.KafkaErrorResponse;
import dev.wirecord.oracle.draw.TwoOfEach;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Covers {@code ErrorPlacement} and {@code NamedParts}. */
class ErrorPlacementTest {

    private static final String FILE = Sources.RUNTIME + "conversation/ErrorPlacement.java";

    @Test
    void errorResponsesAreKafkasInEveryVersion() {
        Set<String> found = new TreeSet<>();
        Catalog catalog = Catalog.INSTANCE;
        for (MessageCodec<?> request : catalog.requests()) {
            for (int version : Catalog.each(request.versions().intersect(NewestKafka.versions(request.apiKey())))) {
                String api = Catalog.apiName(request);
                try {
                    differences(catalog.registry(), request, version).forEach(path -> found.add(api + " " + path));
                } catch (RuntimeException e) {
                    // Kafka rejects the sample request.
                    found.add(api + " v" + version + ":" + e.getClass().getSimpleName());
                }
            }
        }

        ReviewedList.named("error-response-differences")
                .assertEqualTo(
                        found,
                        FILE,
                        "make these fields of error responses equal to Kafka's, here or in rejection/NamedParts.java");
    }

    private static List<String> differences(CodecRegistry registry, MessageCodec<?> request, int version) {
        byte[] bytes = TwoOfEach.request(request.schema(), version);
        ByteBuffer expected = KafkaErrorResponse.body(request.apiKey(), version, bytes, Errors.NOT_LEADER_OR_FOLLOWER);
        Optional<Object> actual = new ErrorResponses(registry)
                .create(request.at(version).decode(bytes), version, KafkaError.NOT_LEADER_OR_FOLLOWER);
        if (expected == null || actual.isEmpty()) {
            return expected == null && actual.isEmpty() ? List.of() : List.of("v" + version + ":no-response");
        }
        MessageCodec<?> response = registry.response(request.apiKey());
        return Differences.between(
                        ValueReader.read(response.schema(), version, expected), values(response, version, actual.get()))
                .stream()
                // Kafka sends its default text for the code, which clients have, too.
                .filter(path -> !path.endsWith("ErrorMessage"))
                .toList();
    }

    private static <T> FieldValues values(MessageCodec<T> codec, int version, Object message) {
        byte[] bytes = codec.at(version).encode(codec.recordType().cast(message));
        return ValueReader.read(codec.schema(), version, ByteBuffer.wrap(bytes));
    }

    @Test
    void everySessionErrorIsListed() {
        Map<?, ?> table = (Map<?, ?>)
                Internals.field(Internals.load("dev.wirecord.conversation.ErrorPlacement"), "SESSION_ERRORS");

        ManualWork.assertNone(
                FILE,
                "add these errors to SESSION_ERRORS",
                Stream.of(KafkaError.values())
                        .filter(error -> error.name().matches(".*(FETCH|SHARE)_SESSION.*"))
                        .filter(error -> table.values().stream().noneMatch(errors -> ((Set<?>) errors).contains(error)))
                        .map(KafkaError::name)
                        .toList());
    }
}
