package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What cannot be written is refused with the path of the value, wherever in the message it is. */
@Tag("slow")
class WriteErrorsTest {

    private static final String FIELD_ADVICE =
            "; set a value, or declare @KafkaField(nullable = \"0+\"). That changes the wire format,"
                    + " so if the field is released, add a new nullable field instead";
    private static final String ELEMENT_ADVICE = "; elements must not be null, so remove or replace it";

    private static CompiledCode code;

    @BeforeAll
    static void compile() {
        code = CompiledCode.of(Compilations.compile(source("org.example.Cluster", """
                import java.nio.ByteBuffer;
                import java.util.Arrays;
                import java.util.Collections;
                import dev.wirecord.type.TaggedField;

                @KafkaMessage(type = MessageType.DATA, versions = "0-3", flexible = "2+")
                public record Cluster(
                    Owner owner,
                    String name,
                    ByteBuffer picture,
                    List<Broker> brokers,
                    @KafkaField(versions = "2+", tag = 0) Broker leader,
                    @KafkaField(versions = "2+", tag = 1) List<String> racks,
                    TaggedFields others) {

                    public record Owner(String name) {}

                    public record Broker(
                        @KafkaField(mapKey = true) String host,
                        @KafkaField(versions = "1+", nullable = "2+") String rack,
                        @KafkaField(type = WireType.UINT16) int port,
                        List<Integer> ids,
                        @KafkaField(versions = "3+") Owner owner) {}

                    private static final Owner ADA = new Owner("Ada");
                    private static final Owner NOBODY = new Owner("");
                    private static final Broker NONE = new Broker("", "", 0, List.of(), NOBODY);

                    private static Broker broker(String host) {
                        return new Broker(host, "", 9092, List.of(1, 2), NOBODY);
                    }

                    private static Cluster of(Broker... brokers) {
                        return with(ADA, "c", NONE, List.of(), brokers);
                    }

                    private static Cluster with(
                            Owner owner, String name, Broker leader, List<String> racks, Broker... brokers) {
                        return new Cluster(owner, name, ByteBuffer.allocate(700), Arrays.asList(brokers), leader, racks,
                                TaggedFields.EMPTY);
                    }

                    public static Cluster hostIsNull() {
                        return of(broker("a"), broker("b"), broker("c"), broker(null));
                    }

                    public static Cluster hostIsTooLong() {
                        return of(broker("a"), broker("b".repeat(40000)));
                    }

                    public static Cluster brokerIsNull() {
                        return of(broker("a"), null);
                    }

                    public static Cluster idIsNull() {
                        return of(new Broker("a", "", 1, Arrays.asList(1, 2, null), NOBODY));
                    }

                    public static Cluster portIsTooLarge() {
                        return of(broker("a"), new Broker("a", "", 65536, List.of(), NOBODY));
                    }

                    public static Cluster rackIsNull() {
                        return of(broker("a"), new Broker("a", null, 1, List.of(), NOBODY));
                    }

                    public static Cluster brokerHasAnOwner() {
                        return of(broker("a"), new Broker("a", "", 1, List.of(), ADA));
                    }

                    public static Cluster ownersNameIsNull() {
                        return with(new Owner(null), "c", NONE, List.of());
                    }

                    public static Cluster nameIsNull() {
                        return with(ADA, null, NONE, List.of());
                    }

                    public static Cluster ownerIsNull() {
                        return with(null, "c", NONE, List.of());
                    }

                    public static Cluster leadersHostIsNull() {
                        return with(ADA, "c", broker(null), List.of());
                    }

                    public static Cluster leadersOwnersNameIsTooLong() {
                        return with(ADA, "c", new Broker("a", "", 1, List.of(), new Owner("b".repeat(32768))), List.of());
                    }

                    public static Cluster rackOfTheListIsNull() {
                        return with(ADA, "c", new Broker("a".repeat(300), "", 1, List.of(), NOBODY),
                                Arrays.asList("r", null));
                    }

                    public static Cluster othersHoldAKnownTag() {
                        Cluster whole = of(broker("a"));
                        return new Cluster(ADA, "c", whole.picture(), whole.brokers(), whole.leader(), List.of("r"),
                                TaggedFields.of(List.of(TaggedField.of(1, new byte[] {1}))));
                    }

                    public static Cluster manyBrokers() {
                        Broker[] brokers = Collections.nCopies(20_000, broker("a")).toArray(Broker[]::new);
                        brokers[17_000] = broker(null);
                        return of(brokers);
                    }
                }
                """)));
    }

    private static <T> KafkaCodecException refusal(MessageCodec<T> codec, String method, int version) {
        try {
            T message =
                    codec.recordType().cast(codec.recordType().getMethod(method).invoke(null));
            return assertThrows(
                    KafkaCodecException.class, () -> codec.at(version).encode(message));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private static void assertInvalid(String method, int version, String path, String text) {
        InvalidValueException error = (InvalidValueException) refusal(code.codec("Cluster"), method, version);
        assertEquals("Cluster v" + version + text, error.getMessage());
        assertEquals(Optional.of(path), error.fieldPath());
    }

    private static void assertUnsupported(String method, int version, String path, String text) {
        UnsupportedVersionException error =
                (UnsupportedVersionException) refusal(code.codec("Cluster"), method, version);
        assertEquals("Cluster v" + version + text, error.getMessage());
        assertEquals(Optional.of(path), error.fieldPath());
    }

    @Test
    void nulls() {
        for (int version = 0; version <= 3; version++) {
            assertInvalid("hostIsNull", version, "brokers[3].host", ": brokers[3].host is null" + FIELD_ADVICE);
            assertInvalid("brokerIsNull", version, "brokers[1]", ": brokers[1] is null" + ELEMENT_ADVICE);
            assertInvalid("idIsNull", version, "brokers[0].ids[2]", ": brokers[0].ids[2] is null" + ELEMENT_ADVICE);
            assertInvalid(
                    "manyBrokers", version, "brokers[17000].host", ": brokers[17000].host is null" + FIELD_ADVICE);
        }
    }

    @Test
    void nullsOfOneNameAndPlace() {
        for (int version = 0; version <= 3; version++) {
            assertInvalid("ownersNameIsNull", version, "owner.name", ": owner.name is null" + FIELD_ADVICE);
            assertInvalid("nameIsNull", version, "name", ": name is null" + FIELD_ADVICE);
            assertInvalid("ownerIsNull", version, "owner", ": owner is null" + FIELD_ADVICE);
        }
    }

    @Test
    void valuesThatNoVersionHas() {
        String tooLong =
                ": string length 40000 exceeds the limit of 32767 bytes; longer text needs @KafkaField(adapter = LongText.class)";
        String tooLarge = ": a uint16 must be from 0 to 65535, but was 65536";
        for (int version = 0; version <= 3; version++) {
            assertInvalid("hostIsTooLong", version, "brokers[1].host", ", brokers[1].host" + tooLong);
            assertInvalid("portIsTooLarge", version, "brokers[1].port", ", brokers[1].port" + tooLarge);
        }
    }

    @Test
    void valuesThatTheVersionLacks() {
        String allowed = " is null, and only versions 2+ allow that";
        assertUnsupported("rackIsNull", 1, "brokers[1].rack", ": brokers[1].rack" + allowed);
        String present = " must be its default, Owner with default values, because only versions 3+ have that field"
                + ". Use one of those versions. If the record is yours and the value may be dropped, declare the field with ignorable = true";
        for (int version = 0; version <= 2; version++) {
            assertUnsupported("brokerHasAnOwner", version, "brokers[1].owner", ": brokers[1].owner" + present);
        }
    }

    @Test
    void taggedFields() {
        assertInvalid("leadersHostIsNull", 2, "leader.host", ": leader.host is null" + FIELD_ADVICE);
        assertInvalid("rackOfTheListIsNull", 3, "racks[1]", ": racks[1] is null" + ELEMENT_ADVICE);
        assertInvalid(
                "leadersOwnersNameIsTooLong",
                3,
                "leader.owner.name",
                ", leader.owner.name: string length 32768 exceeds the limit of 32767 bytes; longer text needs @KafkaField(adapter = LongText.class)");
        assertInvalid(
                "othersHoldAKnownTag",
                3,
                "taggedFields",
                ", taggedFields: the unknown tagged fields hold tag 1, which the struct has a field for");
    }
}
