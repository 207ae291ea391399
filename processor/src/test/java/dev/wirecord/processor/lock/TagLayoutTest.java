package dev.wirecord.processor.lock;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A released program may write a tag that it does not know in another version, so the tag must mean the same there. */
@Tag("slow")
class TagLayoutTest extends OrderFixture {

    private static final String TYPES = """
            record Money(@(versions = "0") int dollars, @(versions = "1+") int cents) {}
            record Deep(List<Money> all) {}
            record Moved(@(versions = "0+", tagged = "1+", tag = 0) int a) {}
            record Marked(@(nullable = "1+") Same a) {}
            record Compact(@(flexible = "1+") String a) {}
            record Same(int a, @(nullable = "1+") String b, @(versions = "1+", tag = 0) int c) {}
            record Later(int a, @(versions = "2+") int b) {}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Optional<Money> | Tip.Dollars
            Deep | Tip.All.Dollars
            Map<String, Money> | Tip.Value.Dollars
            Moved | Tip.A
            Marked | Tip.A
            Compact | Tip.A
            """)
    void aTagWhoseLayoutDiffersNeedsANewVersion(String type, String path) throws IOException {
        release(order("0-1", "TaggedFields rest", TYPES));

        String components = "@(%stag = 0) " + type + " tip, TaggedFields rest";
        assertRejected(
                "[LockTagLayout] tip is new, but its layout differs between the locked versions 0-1 because of " + path,
                clean(),
                order("0-1", components.replace("%s", ""), TYPES));

        release(order("0-2", components.replace("%s", "versions = \"2+\", "), TYPES), VERSION_NEW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@(tag = 0) Same", "@(tag = 0) Later", "@(versions = \"1+\", tag = 0) Moved"})
    void aTagWithOneLayoutInTheLockedVersionsIsAccepted(String component) throws IOException {
        release(order("0-1", "TaggedFields rest", TYPES));
        release(order("0-2", component + " tip, TaggedFields rest", TYPES), VERSION_NEW);
    }

    @Test
    void anyLayoutIsAcceptedIfNoReleaseKeptUnknownTags() throws IOException {
        release(order("0-1", "int id", TYPES));
        release(order("0-1", "int id, " + CONFIRMED + "@(tag = 0) Money tip, TaggedFields rest", TYPES));
    }

    @Test
    void theLockRemembersThatAReleaseKeptUnknownTags() throws IOException {
        release(order("0-1", "Part part", TYPES + "record Part(TaggedFields rest) {}"));
        release(order("0-1", "Part part", TYPES + "record Part() {}"));

        assertRejected(
                "[LockTagLayout]", clean(), order("0-1", "Part part", TYPES + "record Part(@(tag = 0) Money tip) {}"));
    }

    @Test
    void aTagInsideAKeptTagIsCheckedToo() throws IOException {
        String components = "@(tag = 0) Part part, TaggedFields rest";
        release(order("0-1", "TaggedFields rest", TYPES));
        release(order("0-1", components, TYPES + "record Part(int id) {}"));

        assertRejected(
                "[LockTagLayout]",
                clean(),
                order("0-1", components, TYPES + "record Part(int id, @(tag = 0) Money tip) {}"));
    }

    @Test
    void aSealedCaseIsATag() throws IOException {
        String pay = TYPES + """
                sealed interface Pay {
                    #0 record Cash() implements Pay {}
                    ~
                    @KafkaUnknown record Other(TaggedFields fields) implements Pay {}
                }
                """;
        release(order("0-1", "Pay pay", pay.replace("~", "")));

        assertRejected(
                "[LockTagLayout] Case Card of pay is new",
                clean(),
                order("0-1", "Pay pay", pay.replace("~", "#1 record Card(Money limit) implements Pay {}")));
        release(order("0-1", "Pay pay", pay.replace("~", "#1 record Card(Same limit) implements Pay {}")));
    }

    @Test
    void aNanDefaultGetsANoteBecauseItsTagIsAlwaysWritten() throws IOException {
        release(order("0", "@(tag = 0) Part part", "record Part(int a) {}"));
        release(
                order(
                        "0-1",
                        "@(tag = 0) Part part, " + CONFIRMED + "@(tag = 1, absent = \"NaN\") OptionalDouble rate",
                        "record Part(int a, @(versions = \"1+\", defaultValue = \"NaN\") double b) {}"),
                "[LockBytesChange] rate has NaN in its default",
                "[LockBytesChange] b has NaN in its default",
                VERSION_NEW);
    }

    @Test
    void aRestoredTagWithANanDefaultGetsThatNoteToo() throws IOException {
        String rate = "@(tag = 0, defaultValue = \"NaN\") double rate";
        release(order("0", "", "@KafkaRetired record Retired(" + rate + ") {}"));
        release(order("0", rate, ""), "[LockTagRestored] rate", "[LockBytesChange] rate has NaN in its default");
    }

    @Test
    void aTagThatIsAddedAsRetiredIsCheckedBecauseItMayBeRestored() throws IOException {
        release(order("0-1", "TaggedFields rest", TYPES));

        assertRejected(
                "[LockTagLayout]",
                clean(),
                order("0-1", "TaggedFields rest", TYPES + "@KafkaRetired record Retired(@(tag = 0) Money tip) {}"));
    }
}
