package org.example.freight;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.schema.Versions;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerde;
import dev.wirecord.serde.WirecordSerializer;
import dev.wirecord.testing.RoundTrip;
import dev.wirecord.type.OpenEnum;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;

/** Prints which versions the ranges choose, and how the Java types behave. */
public final class Freight {

    private static final String TOPIC = "shipments";
    private static final MessageCodec<Shipment> CODEC = ShipmentCodec.INSTANCE;

    private Freight() {}

    public static void main(String[] args) {
        versionRanges();
        configs();
        openEnums();
        conversions();
        json();
        RoundTrip.of(Shipment.class)
                .examples(Examples.SHIPMENT)
                .seed(1)
                .iterations(5)
                .check();
    }

    private static void versionRanges() {
        Examples.byFileName().forEach((name, value) -> {
            if (value instanceof Shipment shipment) {
                printVersions(name, shipment);
            }
        });
        byte[] stored = CODEC.encodeWithVersion(Examples.FORWARDED, 1);
        printVersions("forwarded-v1, decoded", WirecordDeserializer.of(CODEC).deserialize(TOPIC, stored));
        print("detached", () -> CODEC.decodeDetached(stored, 0, stored.length).equals(Examples.FORWARDED));
        print("lowest in 2+", () -> CODEC.lowestVersionIn(Versions.from(2)).applyAsInt(Examples.MINIMAL));
        print("open range at the draft", () -> WirecordSerde.of(CODEC, "3+"));
    }

    private static void printVersions(String name, Shipment shipment) {
        print(
                name,
                () -> Stream.of("0+", "1+", "0-0", "0-3", "0")
                        .map(range -> range + " -> "
                                + result(() -> WirecordSerializer.of(Shipment.class, range)
                                        .serialize(TOPIC, shipment)[1]))
                        .toList());
    }

    private static void configs() {
        try (WirecordSerde<Scan> serde = new WirecordSerde<>()) {
            serde.configure(Map.of("wirecord.key.class", Scan.class, "wirecord.key.version", "1+"), true);
            print("key without a lane", () -> serde.serializer().serialize(TOPIC, new Scan(7, (short) 0)));
            print("key with a lane", () -> serde.serializer().serialize(TOPIC, new Scan(7, (short) 3)));
        }
    }

    private static void openEnums() {
        List<OpenEnum<Stage>> stages =
                List.of(OpenEnum.unknown("X"), OpenEnum.unknown(0), OpenEnum.of(Stage.BOOKED), OpenEnum.of(Stage.LOST));
        for (OpenEnum<Stage> stage : new TreeSet<>(stages)) {
            print(
                    stage.toString(),
                    () -> List.of(
                            stage.isKnown(),
                            stage.constant(),
                            stage.unknownCode(),
                            stage.unknownName(),
                            stage.hashCode()));
        }
    }

    private static void conversions() {
        print(
                "long text",
                () -> copy(minimal().terms("x".repeat(40_000))).terms().length());
        print("long string", () -> copy(minimal().hint("x".repeat(40_000))));
        print("null number", () -> copy(minimal().shipment_id(null)));
        print("fallback constant", () -> copy(minimal().returnMode(Mode.UNKNOWN)));
        print("code out of range", () -> copy(minimal().stage(OpenEnum.unknown(40_000))));
        print("set order", () -> copy(ShipmentBuilder.from(Examples.SHIPMENT)).allowedModes());

        Instant instant = Instant.ofEpochSecond(1, 2_000_003);
        Shipment.Times times = copy(minimal()
                        .times(new Shipment_TimesBuilder()
                                .exact(instant)
                                .millis(instant)
                                .transit(Duration.ofNanos(2_000_003))
                                .build()))
                .times();
        print("precision", () -> List.of(times.exact(), times.millis(), times.transit()));
    }

    private static void json() {
        SchemaJson scans = SchemaJson.of(ScanCodec.INSTANCE.schema());
        print("JSON without a lane", () -> scans.fromJson("{\"scanner\": 7}", Versions.from(1)));
        print("JSON with a lane", () -> scans.fromJson("{\"scanner\": 7, \"lane\": 3}", Versions.from(1)));
    }

    private static ShipmentBuilder minimal() {
        return ShipmentBuilder.from(Examples.MINIMAL);
    }

    private static Shipment copy(ShipmentBuilder shipment) {
        return CODEC.decodeWithVersion(CODEC.encodeWithVersion(shipment.build(), 2));
    }

    private static void print(String label, Supplier<Object> action) {
        System.out.println(label + ": " + result(action));
    }

    private static Object result(Supplier<Object> action) {
        try {
            Object value = action.get();
            return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value;
        } catch (KafkaCodecException | SerializationException e) {
            return e.getClass().getSimpleName();
        }
    }
}
