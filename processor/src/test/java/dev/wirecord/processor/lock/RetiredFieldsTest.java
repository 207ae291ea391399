package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A retired tag stays locked, and data that was stored with it stays readable. */
@Tag("slow")
class RetiredFieldsTest extends OrderFixture {

    private static final String DISCOUNT = "@(tag = 0) int discount";
    private static final String TIP = "@(tag = 1) int tip";

    @BeforeEach
    void releaseBothTags() throws IOException {
        release(order("0", DISCOUNT + ", " + TIP, ""));
    }

    private static JavaFileObject retiring(String live, String retired) {
        return order("0", live, "@KafkaRetired record Retired(" + retired + ") {}");
    }

    private static String retired(String component) {
        return "[LockBytesChange] Retired." + component + " is retired, so it is dropped";
    }

    private void retireTip() throws IOException {
        release(retiring(DISCOUNT, TIP), retired("tip"));
    }

    /** Decodes a discount of 50 and a tip of 2. */
    private String readStored(JavaFileObject order, String... notes) throws Exception {
        Workspace workspace = clean();
        assertNotes(List.of(notes), workspace, order);
        ClassLoader loader = workspace.classLoader();
        return CodecRegistry.load(loader)
                .codec(loader.loadClass("shop.Order"))
                .at(0)
                .decode(HexFormat.of().parseHex("02" + "000400000032" + "010400000002"))
                .toString();
    }

    @Test
    void adviceForATagGapKeepsStoredData() throws Exception {
        assertRejected("with `@KafkaField(tag = 0)`, in a nested @KafkaRetired record", clean(), order("0", TIP, ""));
        assertEquals("Order[tip=2]", readStored(retiring(TIP, DISCOUNT), retired("discount")));
    }

    @Test
    void adviceForADeletedLastTagKeepsStoredData() throws Exception {
        assertRejected(
                "`@KafkaRetired record Retired(@KafkaField(tag = 1) int tip) {}`", clean(), order("0", DISCOUNT, ""));
        assertEquals("Order[discount=50]", readStored(retiring(DISCOUNT, TIP), retired("tip")));
    }

    @Test
    void retiredFieldCannotBeChangedOrDeleted() throws IOException {
        retireTip();
        assertRejected(
                "The type of Retired.tip was changed from int or Integer to long",
                clean(),
                retiring(DISCOUNT, "@(tag = 1) long tip"));
        assertRejected("[LockFieldGone]", clean(), order("0", DISCOUNT, ""));
    }

    @Test
    void retiringDoesNotHideARenumberedTag() throws IOException {
        assertRejected("The tag of tip", clean(), retiring("@(tag = 0) int tip", "@(tag = 1) int old"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"tag = 2, name = \"NewTip\" | tag = 1", "tag = 2 | tag = 1, name = \"OldTip\""})
    void newFieldCanReuseTheComponentName(String live, String retired) throws Exception {
        retireTip();
        assertRejected("[MemberNameTaken]", clean(), retiring(DISCOUNT + ", @(tag = 2) long tip", TIP));
        String[] notes =
                retired.contains("OldTip") ? new String[] {"[LockRenamed] Field Tip is now OldTip"} : new String[0];
        assertEquals(
                "Order[discount=50, tip=0]",
                readStored(
                        retiring(
                                DISCOUNT + ", @SuppressWarnings('wirecord') @(" + live + ") long tip",
                                "@(" + retired + ") int tip"),
                        notes));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @KafkaField(name = "Quantity") public Long qty                            | true
            @KafkaField(name = "Quantity") @JsonProperty("qty") public Long quantity  | true
            @KafkaField(name = "Quantity") public Long quantity                       | false
            """)
    void javaOrJacksonNameOfARetiredFieldIsAnError(String field, boolean isRejected) throws IOException {
        Files.delete(lock());

        String log = clean("-Werror")
                .compile(
                        source(
                                "com.fasterxml.jackson.annotation.JsonProperty",
                                "public @interface JsonProperty { String value(); }"),
                        source("shop.Stock", """
                import com.fasterxml.jackson.annotation.JsonProperty;

                @KafkaEvent(byName = true) public class Stock {
                    %s;
                    @KafkaRetired record Retired(Integer qty) {}
                }
                """.formatted(field)));

        assertEquals(isRejected, log.contains("error: [RetiredNameReused] \"qty\""), log);
        assertEquals(isRejected, log.contains("error"), log);
    }

    @Test
    void retiredFieldKeepsItsCodesWithoutFreezingTheEnum() throws IOException {
        String live = DISCOUNT + ", " + TIP;
        release(order("0", live + ", " + CONFIRMED + "@(tag = 2) S s", "enum S { #0 A }"));
        release(
                order("0", live, "enum S { #0 A, #1 B } @KafkaRetired record Retired(@(tag = 2) S s) {}"),
                retired("s"));
        assertRejected("[LockCodeNew]", clean(), order("0", live + ", @(tag = 2) S s", "enum S { #0 A, #1 B }"));
    }

    @Test
    void retiredTagCannotBeGivenToAnotherField() throws IOException {
        retireTip();
        assertLockContains("  Tip int32 0+ tag 1 retired\n");
        assertRejected(
                "[LockTagReused] tax has tag 1, which is retired, so stored values of Tip",
                clean(),
                order("0", DISCOUNT + ", @(tag = 1) int tax", ""));
        assertRejected("[LockFieldGone]", clean(), order("0", DISCOUNT + ", @(tag = 1) long tax", ""));
    }

    @Test
    void retiredFieldCanBeRestoredWithANote() throws Exception {
        retireTip();
        assertEquals(
                "Order[discount=50, tip=2]",
                readStored(
                        order("0", DISCOUNT + ", " + TIP, ""), "[LockTagRestored] tip takes back its retired tag 1"));
    }

    @Test
    void retiringDoesNotHideAChangedJavaType() throws IOException {
        String live = DISCOUNT + ", " + TIP;
        release(order("0", live + ", " + CONFIRMED + "@(tag = 2) double rate", ""));
        release(retiring(live, "@(tag = 2) float rate"), retired("rate"));
        assertRejected("[LockJavaType]", clean(), order("0", live + ", @(tag = 2) float rate", ""));
    }

    @Test
    void editsInsideARetiredFieldAreCheckedBecauseItMayBeRestored() throws IOException {
        String live = DISCOUNT + ", " + TIP;
        String retired = """
                @KafkaRetired record Retired(@(tag = 2) Part part) {}
                record Money(@(versions = "0") int dollars, @(versions = "1+") int cents) {}
                record Part(%s, TaggedFields rest) {}
                """;
        release(
                order(
                        "0-1",
                        live + ", " + CONFIRMED + "@(tag = 2) Part part",
                        "record Part(int a, TaggedFields rest) {}"),
                VERSION_NEW);
        release(order("0-1", live, retired.formatted("int a")), retired("part"));

        assertRejected("[LockTagLayout]", clean(), order("0-1", live, retired.formatted("int a, @(tag = 0) Money m")));
        release(order("0-1", live, retired.formatted("int b")), "[LockRenamed] Field A is now B");
    }
}
