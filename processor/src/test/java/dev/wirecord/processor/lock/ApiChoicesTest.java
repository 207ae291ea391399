package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pastes the advice for the choices that a custom API must state, and checks what old and new programs then read. */
@Tag("slow")
class ApiChoicesTest extends AdviceFixture {

    private static final Instant TIME = Instant.ofEpochSecond(1, 123_456_789);
    private static final String TYPES = """
            record Stamp(Instant at) {}
            record Empty() {}
            @KafkaValue record Time(Instant value) {}
            sealed interface Change { @KafkaCode(0) record Moved(Instant at) implements Change {} }
            static class Years {
                static Instant toWire(Year year) { return Instant.ofEpochSecond(year.getValue()); }
                static Year fromWire(Instant wire) { return Year.of((int) wire.getEpochSecond()); }
            }
            """;

    private static JavaFileObject response(String attributes, String components) {
        return withAnnotation(
                "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 1100, " + attributes + ")", components, TYPES);
    }

    private Workspace unlocked() throws IOException {
        return new Workspace(Files.createTempDirectory(folder, "classes"));
    }

    /** Returns the code in the only error of a compilation, in the order of its advice. */
    private static List<String> advice(String id, Workspace workspace, JavaFileObject source) {
        List<String> errors = errors(workspace.compile(source));
        assertEquals(1, errors.size(), errors.toString());
        assertTrue(errors.get(0).contains("[" + id + "]"), errors.get(0));
        return Page.matches("`([^`]+ = [^`]+)`", errors.get(0));
    }

    @Test
    void theFirstAdviceForANewInstantKeepsItsNanoseconds() throws Exception {
        String edit = advice("InstantPrecision", clean(), response("versions = '0'", "Instant at"))
                .get(0);

        MessageCodec<Object> codec = release(response("versions = '0', " + edit, "Instant at"));

        assertEquals(create(codec, TIME), pass(create(codec, TIME), codec, codec));
    }

    @Test
    void withoutALockTheFirstAdviceForAnInstantKeepsItsBytes() throws Exception {
        String edit = advice("InstantPrecision", unlocked(), response("versions = '0'", "Instant at"))
                .get(0);

        MessageCodec<Object> codec = release(response("versions = '0', " + edit, "Instant at"));

        assertEquals("0000000000000463", HexFormat.of().formatHex(codec.at(0).encode(create(codec, TIME))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Stamp                              | ExactInstant
            Time                               | ExactInstant
            Change                             | ExactInstant
            Optional<Instant>                  | ExactInstant
            List<Time>                         | ExactInstant
            Instant[]                          | ExactInstant
            Set<Instant>                       | ExactInstant
            Map<String, List<Instant>>         | ExactInstant
            @(nullable = '0+') Instant         | ExactInstant
            Map<Instant, String>               | MillisInstant
            Map<Time, String>                  | MillisInstant
            @(absent = '-1') Optional<Instant> | MillisInstant
            @(defaultValue = '-1') Instant     | MillisInstant
            @(adapter = Order.Years.class) Year | MillisInstant
            """)
    void everyPlaceOfAnInstantGetsAdviceThatCompiles(String type, String adapter) throws IOException {
        String attributes = "versions = '0', flexible = '0+'";
        List<String> edits = advice("InstantPrecision", clean(), response(attributes, type + " at"));

        assertEquals("adapters = " + adapter + ".class", edits.get(0));
        for (String edit : edits) {
            assertCompiles(unlocked(), response(attributes + ", " + edit, type + " at"));
        }
    }

    @Test
    void exactInstantDoesNotConfirmTheResultOfAnAdapter() throws IOException {
        assertRejected(
                "ExactInstant does not convert the result of another adapter",
                clean(),
                response("versions = '0', adapters = {Order.Years.class, ExactInstant.class}", "Year year"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Duration at", "Date at", "@(adapter = ExactInstant.class) Instant at"})
    void otherTimesNeedNoStatement(String component) throws IOException {
        edit(response("versions = '0'", component));
    }

    @Test
    void lockedInstantsStayAsTheyAreEvenIfRenamedOrBesideANewOne() throws Exception {
        MessageCodec<Object> old = release(response("versions = '0', adapters = MillisInstant.class", "Instant at"));
        edit(response("versions = '0'", "Instant at"));
        edit(response("versions = '0'", "Instant since"), "[LockRenamed]");
        String both = "Instant since, @(versions = '1+', ignorable = true) Instant until";

        List<String> edits = advice("InstantPrecision", clean(), response("versions = '0-1'", both));

        assertEquals(List.of("adapters = MillisInstant.class"), edits);
        MessageCodec<Object> next = release(response("versions = '0-1', " + edits.get(0), both));
        assertEquals(create(old, Instant.ofEpochMilli(1123)), pass(create(next, TIME, TIME), next, old));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RenewDelegationTokenResponse", "Order"})
    void anApiWithKafkasNameOrLayoutNeedsNoStatement(String name) throws IOException {
        assertCompiles(unlocked(), source("shop." + name, """
                @KafkaMessage(type = MessageType.RESPONSE, apiKey = 39, versions = "1")
                record %s(short errorCode, java.time.Instant expiryTimestamp, int throttleTimeMs) {}
                """.formatted(name)));
    }

    @Test
    void testSourcesNeedNoStatement() throws IOException {
        Workspace tests = new Workspace(Files.createDirectory(folder.resolve("test-classes")));

        assertCompiles(tests, response("versions = '0-1'", "Instant at, @(versions = '1+') int fee"));
    }

    @Test
    void theFirstAdviceForANewResponseFieldLetsOldClientsSucceed() throws Exception {
        MessageCodec<Object> old = release(response("versions = '0'", "long id"));
        String components = "long id, @(versions = '1+'%s) int fee";
        List<String> edits =
                advice("IgnorableUnstated", clean(), response("versions = '0-1'", components.formatted("")));

        MessageCodec<Object> next = release(response("versions = '0-1'", components.formatted(", " + edits.get(0))));

        assertEquals(create(old, 7L), pass(create(next, 7L, 30), next, old));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstAdviceForANewErrorFieldNeverTurnsAFailureIntoASuccess(boolean hasVersions) throws Exception {
        MessageCodec<Object> old = release(response("versions = '0'", "long id"));
        String component = hasVersions ? "@(versions = '1+'%s) KafkaError error" : "KafkaError error";
        String error = errors(clean().compile(response("versions = '0-1'", "long id, " + component.formatted(""))))
                .get(0);
        String edit = Page.matches("`([^`]+)`", error).get(0);

        MessageCodec<Object> next = release(
                response("versions = '0-1'", "long id, " + (hasVersions ? component.formatted(", " + edit) : edit)));

        Object failure = create(next, 0L, KafkaError.POLICY_VIOLATION);
        assertThrows(KafkaCodecException.class, () -> pass(failure, next, old));
    }

    @Test
    void aLockedResponseFieldNeedsAStatementOnlyToStopBeingIgnorable() throws IOException {
        String components = "long id, @(versions = '1+'%s) int fee";
        edit(response("versions = '0-1'", components.formatted(", ignorable = false")));
        edit(response("versions = '0-1'", components.formatted("")));
        edit(response("versions = '0-1'", components.formatted(", ignorable = true")));

        assertRejected("[IgnorableUnstated] fee", clean(), response("versions = '0-1'", components.formatted("")));
        edit(response("versions = '0-1'", components.formatted(", ignorable = false")));
    }

    @Test
    void onlyTheOutermostNewFieldOfAResponseNeedsAStatement() throws IOException {
        String log = clean().compile(withAnnotation(
                "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 1100, versions = '0-1', flexible = '0+')",
                "@(versions = '0') int ended, @(tag = 0) int tagged, @(versions = '1+') Fee fee",
                "record Fee(@(versions = '1+') int cents) {}"));

        assertEquals(List.of("fee"), Page.matches("IgnorableUnstated] (\\S+)", log));
    }

    @Test
    void aResponseConfirmsTheFieldOfALibrary() throws IOException {
        Workspace library = unlocked();
        assertCompiles(
                library,
                source(
                        "lib.Fee",
                        "@KafkaStruct public record Fee(int id, @KafkaField(versions = \"1+\") int cents) {}"));
        String annotation = "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 1100, versions = '0-1')";

        String error = errors(clean().with(library).compile(withAnnotation(annotation, "lib.Fee fee", "")))
                .get(0);

        String edit = Page.matches("`(@[^`]+)`", error).get(0);
        assertCompiles(clean().with(library), withAnnotation(edit + annotation, "lib.Fee fee", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Empty empty"})
    void aNewResponseWithoutBytesBecomesFlexible(String components) throws IOException {
        List<String> edits = advice("EmptyResponse", clean(), response("versions = '0'", components));

        assertTrue(release(response("versions = '0', " + edits.get(0), components))
                .schema()
                .isFlexible(0));
    }

    @Test
    void aLockedResponseWithoutBytesGetsANewVersion() throws Exception {
        MessageCodec<Object> old = release(response("versions = '0', flexible = 'none'", ""));
        List<String> edits = advice("EmptyResponse", clean(), response("versions = '0'", ""));

        MessageCodec<Object> next = release(response(edits.get(0), ""));

        assertEquals(create(old), pass(create(next), next, old));
        assertFalse(next.schema().isFlexible(0));
        assertEquals(1, next.at(1).encode(create(next)).length);
    }
}
