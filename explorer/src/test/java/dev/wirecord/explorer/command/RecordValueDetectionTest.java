package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explorer.input.ChosenMessage;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.explorer.input.detect.VersionPrefix;
import dev.wirecord.explorer.site.Site;
import dev.wirecord.schema.MessageType;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks record keys and values that are given without the name of their message. */
@Tag("slow")
class RecordValueDetectionTest {

    private static final String RIDE = "0001 e89be89b454546778899aabbccddeeff 00";
    // OrderId is "17" and Line2 is "a", with the tags from the manual's stored format.
    private static final String BY_NAME = "0001 02 95a122 03 033137 90fb67 02 0261";

    @TempDir
    private Path schemas;

    @BeforeEach
    void writeSchemas() throws IOException {
        schema("Ride", "1", "0+", "uuid");
        schema("Name", "0", "none", "string");
    }

    private void schema(String name, String versions, String flexible, String type) throws IOException {
        Files.writeString(schemas.resolve(name + ".json"), """
                {"type": "data", "name": "%s", "validVersions": "%s", "flexibleVersions": "%s",
                 "fields": [{"name": "Id", "type": "%s", "versions": "0+"}]}
                """.formatted(name, versions, flexible, type));
    }

    private Run run(String command, String input) {
        return Run.of(command, "--schemas", schemas.toString(), input);
    }

    private static void assertStartsWith(Run run, String... lines) {
        assertEquals(List.of(lines), run.out().lines().limit(lines.length).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {RIDE, RIDE + "0a", "AAHom+ibRUVGd4iZqrvM3e7/AA=="})
    void aValueIsShownWithItsPrefix(String input) {
        JsonNode tree = Run.of("explain", "--json", "--schemas", schemas.toString(), input)
                .expect(0)
                .json()
                .at("/messages/0/tree");

        assertEquals("Ride", tree.path("name").asText());
        assertEquals(1, tree.at("/children/0/value").asInt());
        assertEquals(2, tree.at("/children/1/children/0/offset").asInt());
        assertEquals(
                "6Jvom0VFRneImaq7zN3u_w",
                run("decode", input).expect(0).json().path("id").asText());
    }

    @Test
    void aValueThatLooksLikeAFrameIsNotGuessedAsAResponse() {
        assertStartsWith(
                run("explain", "0000 0006 616263646566").expect(0), "Read as a version-prefixed Name v0, from hex.");
    }

    @Test
    void aValidRequestIsNotAValue() {
        assertStartsWith(
                run("explain", "0000000e 0012 0000 00000007 0004 74657374").expect(0),
                "Read as a request frame, from hex.");
    }

    @Test
    void severalMessagesAreAGuess() throws IOException {
        schema("Trip", "1", "0+", "uuid");

        assertStartsWith(
                run("explain", RIDE).expect(1),
                "Read as a version-prefixed Ride v1, from hex.",
                "This is a guess. The bytes are valid for Ride, Trip.",
                "Select the message with --prefixed --api NAME.");
    }

    private void eventByName(String name, String field, int tag) throws IOException {
        Files.writeString(schemas.resolve(name + ".json"), """
                {"type": "data", "name": "%s", "validVersions": "1", "flexibleVersions": "0+",
                 "fields": [{"name": "%s", "type": "string", "versions": "0+", "nullableVersions": "0+",
                             "taggedVersions": "0+", "tag": %d, "default": "null"}]}
                """.formatted(name, field, tag));
    }

    private void eventWithTypeId(String name, String id) throws IOException {
        eventByName(name, "Id", 1763152);
        Path file = schemas.resolve(name + ".json");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("}]}", ", \"about\": \"[wirecord: message event type-id=" + id + "] \"}]}"));
    }

    @Test
    void theTypeIdIdentifiesTheSchemaAndIsNotAnUnknownTag() throws IOException {
        eventByName("Payment", "OrderId", 561301);
        eventWithTypeId("Order", "34e8bc9c");
        eventWithTypeId("Shipment", "fbbd428a");
        String shipment = "0001 03 5704fbbd428a 95a122 03 033137 90fb67 02 0261";

        Run explained = run("explain", shipment).expect(0);
        assertStartsWith(explained, "Read as a version-prefixed Shipment v1, from hex.");
        assertTrue(explained.out().matches("(?s).*typeId[^\n]*fbbd428a.*"), explained.out());
        assertFalse(explained.out().contains("inferred"), explained.out());

        Run decoded = run("decode", "0001 02 5704fbbd428a d0ce6b 03 033137").expect(0);
        assertEquals("{\"id\":\"17\"}", decoded.json().toString());
        assertEquals(List.of("Shipment v1, 16 bytes"), decoded.err().lines().toList());

        Run other = Run.of("decode", "--schemas", schemas.toString(), "--prefixed", "--api", "Order", shipment);
        assertTrue(other.expect(1).err().contains("the value is another event"), other.err());
    }

    @Test
    void theSchemaWithTheFewestUnknownTagsIsPreferred() throws IOException {
        eventByName("Account", "Id", 1763152);
        eventByName("Payment", "OrderId", 561301);
        eventByName("Shipment", "Id", 1763152);

        assertEquals(
                "17", run("decode", BY_NAME).expect(0).json().path("orderId").asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_NAME + "0a"})
    void theTagsOfAValueByNameAreListedWithoutASchema(String input) {
        List<String> lines = Run.of("decode", input).expect(1).err().lines().toList();

        assertEquals(
                List.of(
                        "The bytes have the layout of an event by name, with these fields:",
                        "  tag 561301, size 3",
                        "  tag 1703312, size 2"),
                lines.subList(lines.size() - 3, lines.size()));
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_NAME, BY_NAME + "0a"})
    void explainListsTheTagsInsteadOfARequest(String input) {
        Run run = Run.of("explain", input).expect(1);

        assertStartsWith(run, "Read as an event by name without its schema, from hex.");
        assertTrue(run.out().lines().toList().containsAll(List.of("  tag 561301, size 3", "  tag 1703312, size 2")));
        assertFalse(run.out().contains("Request"), run.out());
    }

    @ParameterizedTest
    @CsvSource({"explain, 1763152, 0", "decode, 1763152, 0", "explain, 561301, 1", "decode, 561301, 1"})
    void anInferredSchemaThatLacksTagsGetsAWarning(String command, int tag, int known) throws IOException {
        eventByName("Account", "Id", tag);

        String err = run(command, BY_NAME).expect(0).err();

        assertTrue(
                err.contains("Account was inferred, and has " + known
                        + " of the value's 2 top-level tags. It may be older than the value, or unrelated."),
                err);
    }

    @Test
    void aSchemaThatHasAllTagsOrWasSelectedGetsNoWarning() throws IOException {
        eventByName("Payment", "OrderId", 561301);

        assertEquals("", run("explain", "0001 01 95a122 03 033137").expect(0).err());
        assertEquals(
                "",
                Run.of("explain", "--schemas", schemas.toString(), "--prefixed", "--api", "Payment", BY_NAME)
                        .expect(0)
                        .err());
    }

    @Test
    void theCaseOfASealedEventIsATopLevelTag() {
        String released = Repository.path("src/it/api/released/names/schemas").toString();

        String err = Run.of("explain", "--schemas", released, "0001 01 63 02 0100 00")
                .expect(0)
                .err();

        assertTrue(err.contains("ParcelEvent was inferred, and has 0 of the value's 1 top-level tags"), err);
    }

    @Test
    void aTruncatedValueIsShownUpToItsError() {
        Run run = run("explain", "0001 e89be89b45454677").expect(1);

        assertStartsWith(
                run,
                "Read as a version-prefixed Ride v1, from hex.",
                "This is a guess. The bytes are neither a request nor valid for any custom message.");
        assertTrue(run.out().contains("Invalid bytes: id, byte 0x0002: "), run.out());
    }

    @Test
    void withoutItsSchemaAValueGetsAHint() {
        String out = Run.of("explain", RIDE).expect(1).out();

        assertTrue(
                out.contains("This may be a record key or value with the version prefix 1, but no custom message"),
                out);
    }

    @Test
    void aChosenMessageIsShownWithItsPrefixEvenIfItIsTruncated() {
        byte[] sale = Market.stored("SALE_AT_TABLE");

        Recognition found = VersionPrefix.explain(
                new ChosenMessage("Sale", MessageType.DATA, "0"),
                Arrays.copyOf(sale, sale.length - 1),
                Market.REGISTRY,
                (registry, size) -> new Explainer(registry));

        assertEquals("a version-prefixed Sale v1", found.name());
        assertEquals(sale.length - 1, found.tree().failure().offset());
    }

    @Test
    void onlyThePagesOfCustomDataMessagesHaveThePrefix() {
        Site site = new Site(Market.REGISTRY, false);

        assertTrue(site.page("Sale.html").orElseThrow().contains("Sizes include the int16 version prefix."));
        assertFalse(site.page("Quote.html").orElseThrow().contains("version prefix"));
        assertFalse(site.page("TopicRecord.html").orElseThrow().contains("version prefix"));
    }

    @Test
    void jsonReportsAValueWithoutASchemaAsInvalid() {
        JsonNode message = Run.of("explain", "--json", BY_NAME).expect(1).json().at("/messages/0");

        assertEquals(
                "an event by name without its schema", message.path("takenFor").asText());
        assertEquals("false", message.path("sound").toString());
        assertFalse(message.at("/failures/0/reason").asText().isEmpty(), message::toString);
        assertEquals(BY_NAME.replace(" ", ""), message.path("bytes").asText());
    }
}
