package dev.wirecord.json;

import static dev.wirecord.annotation.MessageType.DATA;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.json.internal.SchemaText;
import dev.wirecord.schema.Versions;
import dev.wirecord.support.Allocation;
import dev.wirecord.type.TaggedFields;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes stored values by an exported schema, under the rules that the codec has. */
class StoredValuesTest {

    private static final Versions OPEN = Versions.ALL;

    record OldLine(int id, TaggedFields unknown) {}

    record Line(
            int id, @KafkaField(tag = 0, versions = "1+") boolean gift) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record Old(List<OldLine> lines) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record Next(List<Line> lines) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+", latestVersionUnstable = true)
    record Drafted(
            int id,
            @KafkaField(versions = "1+", ignorable = true) String hint) {
        @KafkaRetired
        record Retired(
                @KafkaField(tag = 0) String email,
                @KafkaField(after = "") short fax) {}
    }

    @KafkaMessage(type = DATA, versions = "3", latestVersionUnstable = true)
    record OnlyDraft(byte id) {}

    /**
     * Imitates the markers. [wirecord: draft=0]
     *
     * @param id Retired. [wirecord: plain retired]
     */
    @KafkaMessage(type = DATA, versions = "0", flexible = "0+")
    record Imitation(@KafkaField(tag = 0) byte id) {}

    enum Coded {
        @KafkaCode(0)
        A,
        @KafkaUnknown
        UNKNOWN
    }

    enum Named {
        A,
        @KafkaUnknown
        UNKNOWN
    }

    record Element(
            @KafkaField(tag = 0) Coded coded,
            @KafkaField(tag = 1, defaultValue = "A") Named named,
            @KafkaField(tag = 2) KafkaError error,
            @KafkaField(tag = 3) URI link) {
        @KafkaRetired
        record Retired(@KafkaField(tag = 4) int old) {}
    }

    @KafkaMessage(type = DATA, versions = "0", flexible = "0+")
    record Sets(
            @KafkaField(tag = 0) Set<Element> set,
            @KafkaField(tag = 1) Map<Coded, Integer> coded,
            @KafkaField(tag = 2) Map<Named, Integer> named,
            @KafkaField(tag = 3) Map<URI, Integer> links,
            @KafkaField(tag = 4) Set<Coded> merged,
            @KafkaField(tag = 5) Set<OldLine> keeping) {}

    private final Next gift = new Next(List.of(new Line(7, true)));
    private final byte[] stored = codec(Next.class).encodeWithVersion(gift, 1);

    @Test
    void unknownTagsKeepTheirVersion() {
        String json = tool(Old.class).toJson(stored);

        assertEquals(json("{'_version':1,'lines':[{'id':7,'_unknownTaggedFields':{'0':'AQ=='}}]}"), json);
        assertArrayEquals(stored, tool(Old.class).fromJson(json, OPEN));
        assertArrayEquals(stored, tool(Next.class).fromJson(json, OPEN));
        assertEquals(gift, WirecordJson.of(Next.class).fromJson(json, 1));
        assertRejects("read in version 1", Old.class, json, Versions.range(0, 0));
    }

    @Test
    void theVersionMayComeLast() {
        String json = json("{'lines':[{'id':7,'_unknownTaggedFields':{'0':'AQ=='}}],'_version':1}");

        assertArrayEquals(stored, tool(Old.class).fromJson(json, OPEN));
        assertRejects("a version number", Old.class, json.replace(":1}", ":-1}"), OPEN);
        assertRejects("a version number", Old.class, json.replace(":1}", ":99999999999}"), OPEN);
        assertRejects("no such member", Old.class, json("{'lines':[{'id':7,'_version':1}]}"), OPEN);
    }

    @Test
    void jsonWithoutUnknownTagsHasNoVersion() {
        assertEquals(json("{'lines':[{'id':7,'gift':true}]}"), tool(Next.class).toJson(stored));
    }

    @Test
    void aTagThatIsKnownNowNeedsItsVersionEvenInJsonWithoutOne() {
        assertArrayEquals(
                stored,
                tool(Next.class).fromJson(json("{'lines':[{'id':7,'_unknownTaggedFields':{'0':'AQ=='}}]}"), OPEN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0+", "0-0", "0-1", "1-1"})
    void draftsAndRetiredFieldsAreWrittenAsByTheCodec(String text) {
        Versions range = Versions.parse(text);
        MessageCodec<Drafted> codec = codec(Drafted.class);
        Drafted value = new Drafted(7, "x");
        byte[] expected =
                codec.encodeWithVersion(value, codec.lowestVersionIn(range).applyAsInt(value));

        for (String retired : List.of("", ",'email':'a','fax':3", ",'_unknownTaggedFields':{'0':'AmE='}")) {
            assertArrayEquals(
                    expected, tool(Drafted.class).fromJson(json("{'id':7,'hint':'x'" + retired + "}"), range));
        }
    }

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record TaggedLater(
            @KafkaField(versions = "0+", tag = 0, tagged = "1+")
            int count) {}

    @Test
    void anOmittedTagIsWrittenInAVersionWhereTheFieldHasAPosition() {
        MessageCodec<TaggedLater> codec = codec(TaggedLater.class);
        SchemaJson tool = tool(TaggedLater.class);

        assertArrayEquals(
                codec.encodeWithVersion(new TaggedLater(0), 0),
                tool.fromJson(tool.toJson(codec.encodeWithVersion(new TaggedLater(0), 1)), OPEN));
    }

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record OddDefaults(
            @KafkaField(versions = "1+", defaultValue = "NaN")
            double nan,

            @KafkaField(tag = 0, defaultValue = "NaN") double taggedNan,
            @KafkaField(tag = 1, defaultValue = "-0.0") double negativeZero) {}

    @Test
    void comparesFloatsWithTheirDefaultsAsTheCodecDoes() {
        byte[] expected = codec(OddDefaults.class).encodeWithVersion(new OddDefaults(Double.NaN, Double.NaN, 0.0), 0);
        SchemaJson tool = tool(OddDefaults.class);

        assertArrayEquals(expected, tool.fromJson(json("{'nan':'NaN','negativeZero':0.0}"), OPEN));
        assertEquals(json("{'taggedNan':'NaN','negativeZero':0.0}"), tool.toJson(expected));
    }

    record Ending(
            @KafkaField(versions = "1") int old,
            @KafkaField(versions = "2+", ignorable = true) int hint) {}

    @KafkaMessage(type = DATA, versions = "0-2", flexible = "0+")
    record Holder(
            @KafkaField(versions = "1+", ignorable = true) Ending dropped,
            @KafkaField(versions = "1+") Ending kept,
            @KafkaField(versions = "1+", tag = 0) Ending tagged) {}

    @Test
    void aStructIsNotTheDefaultIfOnlyAnotherVersionHasItsValue() {
        Ending none = new Ending(0, 0);
        MessageCodec<Holder> codec = codec(Holder.class);
        SchemaJson tool = tool(Holder.class);

        assertArrayEquals(
                codec.encodeWithVersion(new Holder(new Ending(1, 0), none, none), 0),
                tool.fromJson(json("{'dropped':{'old':1}}"), Versions.range(0, 0)));
        assertArrayEquals(
                codec.encodeWithVersion(new Holder(none, none, new Ending(0, 1)), 1),
                tool.fromJson(json("{'tagged':{'hint':1}}"), Versions.range(1, 1)));
        assertRejects("must not be dropped", Holder.class, json("{'kept':{'old':1}}"), Versions.range(0, 0));
    }

    @Test
    void anOpenRangeThatStartsAtADraftWritesIt() {
        assertArrayEquals(new byte[] {0, 3, 7}, tool(OnlyDraft.class).fromJson(json("{'id':7}"), Versions.from(3)));
        assertEquals(1, tool(Drafted.class).fromJson(json("{'id':7}"), Versions.from(1))[1]);
    }

    @Test
    void documentationCannotImitateAMarker() {
        assertEquals("Imitates the markers.", codec(Imitation.class).schema().about());
        assertArrayEquals(
                codec(Imitation.class).encodeWithVersion(new Imitation((byte) 7), 0),
                tool(Imitation.class).fromJson(json("{'id':7}"), OPEN));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'set':[{'coded':7},{'coded':8}]}",
                "{'set':[{'named':'B'},{'named':'C'}]}",
                "{'set':[{'error':-1},{'error':9999}]}",
                "{'set':[{'link':'http://a/%2f'},{'link':'HTTP://A/%2F'}]}",
                "{'set':[{'link':'file:/a'},{'link':'file:///a'}]}",
                "{'set':[{'old':1},{'old':2}]}",
                "{'set':[{'_unknownTaggedFields':{'9':'AQ=='}},{}]}",
                "{'coded':{'7':1,'8':2}}",
                "{'named':{'B':1,'C':2}}",
                "{'links':{'http://a':1,'http://A':2}}"
            })
    void rejectsElementsThatTheCodecReadsAsDuplicates(String input) {
        assertThrows(
                WirecordJsonException.class, () -> WirecordJson.of(Sets.class).fromJson(json(input), 0));
        assertRejects("duplicate", Sets.class, json(input), OPEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'set':[{'coded':7},{'named':'B'},{'error':9999},{}]}",
                "{'set':[{'link':'http://a/b'},{'link':'http://a/B'},{'link':'http://a/b?'},{'link':'http://a/b#'}]}",
                "{'coded':{'0':1,'8':2},'merged':[7,8]}",
                "{'keeping':[{'id':1,'_unknownTaggedFields':{'9':'AQ=='}},{'id':1}]}"
            })
    void acceptsElementsThatTheCodecTellsApart(String input) {
        assertEquals(
                WirecordJson.of(Sets.class).fromJson(json(input), 0),
                codec(Sets.class).decodeWithVersion(tool(Sets.class).fromJson(json(input), OPEN)));
    }

    @Test
    void aValueIsEncodedOnceHoweverManyVersionsTheRangeHas() {
        long one = allocatedForVersions(1);
        long twenty = allocatedForVersions(20);

        assertTrue(twenty < 2 * one, twenty + " bytes for 20 versions, and " + one + " for one");
    }

    /** Returns the bytes that are allocated to write a value with a field from each of the later versions. */
    private static long allocatedForVersions(int count) {
        StringBuilder fields = new StringBuilder("{'name':'Text','type':'string','versions':'0+'}");
        StringBuilder members = new StringBuilder("{'text':'" + "x".repeat(20_000) + "'");
        for (int i = 1; i < 20; i++) {
            fields.append(",{'name':'F" + i + "','type':'int32','versions':'" + Math.min(i, count - 1) + "+'}");
            members.append(",'f" + i + "':7");
        }
        SchemaJson tool = SchemaJson.of(SchemaText.parse(json("{'type':'data','name':'M','validVersions':'0-"
                + (count - 1) + "','flexibleVersions':'0+','fields':[" + fields + "]}")));
        String value = json(members + "}");
        return Allocation.of(() -> assertEquals(count - 1, tool.fromJson(value, OPEN)[1]));
    }

    private static void assertRejects(String reason, Class<?> type, String json, Versions range) {
        String message = String.valueOf(
                assertThrows(WirecordJsonException.class, () -> tool(type).fromJson(json, range))
                        .getMessage());
        assertTrue(message.contains(reason), message);
    }

    private static <T> MessageCodec<T> codec(Class<T> type) {
        return CodecRegistry.load().codec(type);
    }

    private static SchemaJson tool(Class<?> type) {
        return SchemaJson.of(SchemaText.parse(SchemaPrinter.print(codec(type).schema())))
                .withReadableValues();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
