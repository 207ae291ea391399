package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks what serde.md says about Kafka Streams, including the setups that it warns of. */
class StreamsTest {

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaUnknown
        UNKNOWN
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record WithFallback(Status status) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record WithOpenEnum(OpenEnum<Status> status) {}

    // The bytes do not name the message, so these records can stand for generations of one record.
    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record First(byte id, TaggedFields unknown) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record FirstWithoutTaggedFields(byte id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Second(
            byte id,
            @KafkaField(versions = "1+", ignorable = true) byte size,
            @KafkaField(tag = 0) byte color,
            TaggedFields unknown) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record SecondWithoutColor(
            byte id,
            @KafkaField(versions = "1+", ignorable = true) byte size,
            TaggedFields unknown) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record WithRetiredTag(byte id, TaggedFields unknown) {
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) byte color) {}
    }

    /** Skips every record that Streams lets it skip. */
    public static final class SkippingHandler implements ProductionExceptionHandler {

        @Override
        @SuppressWarnings("rawtypes") // The interface declares the raw type.
        public Response handleSerializationError(
                ErrorHandlerContext context,
                ProducerRecord record,
                Exception exception,
                SerializationExceptionOrigin origin) {
            return Response.resume();
        }

        @Override
        public void configure(Map<String, ?> configs) {}
    }

    private static final Serde<String> TEXT = Serdes.String();
    private static final String PLAIN = "0000 07 00";
    private static final String WITH_COLOR = "0000 07 01 00 01 2a";

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Properties configs = new Properties();

    @TempDir
    private Path stateDirectory;

    @Test
    void aProcessingHandlerCanSkipAWrongDefaultSerde() {
        configs.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);

        try (TopologyTestDriver driver = startWithWrongDefaultSerde()) {
            pipe(driver, "in", PLAIN);

            assertEquals(Set.of(), driver.producedTopicNames());
        }
    }

    @Test
    void aProductionHandlerCannotSkipAWrongDefaultSerde() {
        configs.put("production.exception.handler", SkippingHandler.class);

        try (TopologyTestDriver driver = startWithWrongDefaultSerde()) {
            StreamsException error = assertThrows(StreamsException.class, () -> pipe(driver, "in", PLAIN));

            assertInstanceOf(ClassCastException.class, rootCause(error));
        }
    }

    @Test
    void aHandlerCanSkipAValueThatCannotBeWritten() {
        builder.stream("in", Consumed.with(TEXT, WirecordSerde.of(Order.class, "0+")))
                .to("out", Produced.with(TEXT, WirecordSerde.of(Order.class, "0-0")));
        configs.put("production.exception.handler", SkippingHandler.class);

        try (TopologyTestDriver driver = start()) {
            pipe(driver, "in", "0001 04746561 00000003 04686f74 00");
            pipe(driver, "in", "0000 04746561 00000004 00");

            assertEquals(
                    List.of(new Order("tea", 4, Optional.empty())),
                    driver.createOutputTopic("out", TEXT.deserializer(), WirecordDeserializer.of(Order.class))
                            .readValuesToList());
        }
    }

    @Test
    void aCountSurvivesANewCodeWithAnOpenEnum() {
        try (TopologyTestDriver driver = startCounting(WithOpenEnum.class)) {
            pipe(driver, "in", "0000 01");

            assertEquals(1L, driver.getKeyValueStore("counts").get("all"));
        }
    }

    @Test
    void aCountStopsAtANewCodeWithAFallbackConstant() {
        try (TopologyTestDriver driver = startCounting(WithFallback.class)) {
            StreamsException error = assertThrows(StreamsException.class, () -> pipe(driver, "in", "0000 01"));

            assertEquals(
                    "Status.UNKNOWN has no code and cannot be written",
                    rootCause(error).getMessage());
        }
    }

    @Test
    void onlyAnOpenRangeKeepsAnIgnorableValueInATable() {
        List<String> ranges = List.of("0+", "0-0", "0");
        for (int i = 0; i < ranges.size(); i++) {
            builder.table(
                    "in" + i,
                    Consumed.with(TEXT, WirecordSerde.of(Second.class, ranges.get(i))),
                    Materialized.as("table" + i));
        }

        try (TopologyTestDriver driver = start()) {
            for (int i = 0; i < ranges.size(); i++) {
                pipe(driver, "in" + i, "0001 07 09 00");
                Second stored =
                        driver.<String, Second>getKeyValueStore("table" + i).get("key");

                assertEquals(i == 0 ? 9 : 0, stored.size(), ranges.get(i));
            }
        }
    }

    static Stream<Arguments> deployments() {
        Serde<?> first = WirecordSerde.of(First.class, "0+");
        Serde<?> second = WirecordSerde.of(Second.class, "0+");
        Serde<?> dropsTags = WirecordSerde.of(FirstWithoutTaggedFields.class, "0+");
        Serde<?> keepsColor = WirecordSerde.of(SecondWithoutColor.class, "0+");
        return Stream.of(
                argumentSet("upgrade", first, WITH_COLOR, second, true),
                argumentSet("rollback", second, WITH_COLOR, first, true),
                argumentSet("new tag in version 1", keepsColor, "0001 07 09 01 00 01 2a", second, true),
                argumentSet("producer with a higher start", keepsColor, "0001 07 00 01 00 01 2a", second, false),
                argumentSet("single version to range", WirecordSerde.of(First.class, 0), PLAIN, second, true),
                argumentSet("raised single version", first, PLAIN, WirecordSerde.of(Second.class, 1), false),
                argumentSet("moved start", first, PLAIN, WirecordSerde.of(Second.class, "1+"), false),
                argumentSet("rollback without TaggedFields", second, WITH_COLOR, dropsTags, false),
                argumentSet("retired tag", second, WITH_COLOR, WirecordSerde.of(WithRetiredTag.class, "0+"), false));
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void aForeignKeyJoinUpdatesARowOnlyIfItsBytesStayEqual(
            Serde<Object> before, String row, Serde<Object> after, boolean updated) {
        AtomicReference<Serde<Object>> deployed = new AtomicReference<>(before);
        Serde<Object> rows = Serdes.serdeFrom(
                (topic, value) -> deployed.get().serializer().serialize(topic, value),
                (topic, bytes) -> deployed.get().deserializer().deserialize(topic, bytes));
        builder.table("left", Consumed.with(TEXT, rows))
                .join(builder.table("right", Consumed.with(TEXT, TEXT)), (Object left) -> "c", (left, right) -> right)
                .toStream()
                .to("out", Produced.with(TEXT, TEXT));

        try (TopologyTestDriver driver = start()) {
            var right = driver.createInputTopic("right", TEXT.serializer(), TEXT.serializer());
            right.pipeInput("c", "before");
            pipe(driver, "left", row);
            deployed.set(after);
            right.pipeInput("c", "after");

            assertEquals(
                    updated ? List.of("before", "after") : List.of("before"),
                    driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                            .readValuesToList());

            // The manual's repair: a row that is written again gets a new hash.
            pipe(driver, "left", row);
            right.pipeInput("c", "repaired");

            assertEquals(
                    List.of("after", "repaired"),
                    driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                            .readValuesToList());
        }
    }

    private TopologyTestDriver startWithWrongDefaultSerde() {
        // After mapValues, Streams no longer knows the value's serde.
        builder.stream("in", Consumed.with(TEXT, Serdes.ByteArray()))
                .mapValues(bytes -> bytes)
                .to("out");
        configs.put("default.value.serde", WirecordSerde.class);
        configs.put("wirecord.value.class", Order.class);
        configs.put("wirecord.value.version", "0+");
        return start();
    }

    private <T> TopologyTestDriver startCounting(Class<T> recordType) {
        Serde<T> serde = WirecordSerde.of(recordType, "0+");
        builder.stream("in", Consumed.with(TEXT, serde))
                .groupBy((key, value) -> "all", Grouped.with(TEXT, serde))
                .count(Materialized.as("counts"));
        return start();
    }

    private TopologyTestDriver start() {
        configs.put("state.dir", stateDirectory.toString());
        configs.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        return new TopologyTestDriver(builder.build(), configs);
    }

    private static void pipe(TopologyTestDriver driver, String topic, String hex) {
        driver.createInputTopic(topic, TEXT.serializer(), Serdes.ByteArray().serializer())
                .pipeInput("key", HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    private static Throwable rootCause(Throwable error) {
        return error.getCause() == null ? error : rootCause(error.getCause());
    }
}
