package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.processor.fixture.Workspace;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The builder of a custom API invents no value for a type that has no empty one. */
class RequiredFieldsTest {

    private static final String RECORDS = """
            import java.math.BigDecimal;
            import java.time.*;
            import java.util.*;

            public class Shop {
                public enum Speed { @KafkaCode(0) STANDARD, @KafkaCode(1) EXPRESS }
                @KafkaValue public record Sku(String text) {}
                public record Stamp(Instant value) {}
                public record Options(int limit) {}
                public record Shared(UUID id) {}

                @KafkaMessage(apiKey = 1000) public record IdRequest(UUID value) {}
                @KafkaMessage(apiKey = 1001) public record TimeRequest(Instant value) {}
                @KafkaMessage(apiKey = 1002) public record DateRequest(LocalDate value) {}
                @KafkaMessage(apiKey = 1003) public record PriceRequest(BigDecimal value) {}
                @KafkaMessage(apiKey = 1004) public record SpeedResponse(Speed value) {}
                @KafkaMessage(apiKey = 1005) public record SkuRequest(Sku value) {}
                @KafkaMessage(apiKey = 1006) public record StampRequest(Stamp value, List<Shared> shared) {}

                @KafkaMessage(apiKey = 1007, versions = "0-1")
                public record OptionalRequest(
                        @KafkaField(versions = "0") Instant ended,
                        @KafkaField(versions = "1+") UUID later,
                        @KafkaField(tag = 0) Stamp tagged,
                        @KafkaField(defaultValue = "EXPRESS") Speed stated,
                        @KafkaField(nullable = "0+") UUID nullable,
                        Optional<Instant> optional,
                        Optional<String> text,
                        dev.wirecord.conversation.KafkaError error,
                        Integer box,
                        Set<UUID> ids,
                        Options options,
                        TaggedFields unknown) {}

                @KafkaMessage(type = MessageType.DATA, versions = "0") public record Entry(UUID id, Shared shared) {}
                @KafkaMessage(apiKey = 500, flexible = "0+") public record ForkRequest(UUID id) {}
            }
            """;

    private static ClassLoader loader;

    @BeforeAll
    static void compile(@TempDir Path classes) {
        Workspace workspace = new Workspace(classes).withOption("-Awirecord.lock=" + classes.resolve("wire.lock"));
        assertEquals("", workspace.compile(source("shop.Shop", RECORDS)));
        loader = workspace.classLoader();
    }

    private static Object builder(String record) throws ReflectiveOperationException {
        return loader.loadClass("shop.Shop_" + record + "Builder")
                .getConstructor()
                .newInstance();
    }

    private static String build(Object builder) throws ReflectiveOperationException {
        return builder.getClass().getMethod("build").invoke(builder).toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "IdRequest",
                "TimeRequest",
                "DateRequest",
                "PriceRequest",
                "SpeedResponse",
                "SkuRequest",
                "StampRequest",
                "Stamp"
            })
    void anUnsetFieldWithoutAnEmptyValueThrows(String record) {
        Throwable error = assertThrows(InvocationTargetException.class, () -> build(builder(record)))
                .getCause();

        assertInstanceOf(InvalidValueException.class, error);
        assertTrue(String.valueOf(error.getMessage()).startsWith("value must be set"), error.getMessage());
    }

    @Test
    void theDefaultOfTheSchemaCanBeSetExplicitly() throws ReflectiveOperationException {
        Object builder = builder("TimeRequest");

        builder.getClass().getMethod("value", Instant.class).invoke(builder, Instant.EPOCH);

        assertEquals("TimeRequest[value=1970-01-01T00:00:00Z]", build(builder));
    }

    @Test
    void fieldsThatMayBeAbsentOrEmptyKeepTheirDefaults() throws ReflectiveOperationException {
        String request = build(builder("OptionalRequest"));

        assertTrue(
                request.contains("stated=EXPRESS, nullable=null, optional=Optional.empty, text=Optional.empty,"
                        + " error=NONE, box=0, ids=[], options=Options[limit=0]"),
                request);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Entry", "Shared", "ForkRequest"})
    void otherMessagesAndTheirRecordsKeepKafkasDefaults(String record) throws ReflectiveOperationException {
        String built = build(builder(record));

        assertTrue(built.contains("id=00000000-0000-0000-0000-000000000000"), built);
    }
}
