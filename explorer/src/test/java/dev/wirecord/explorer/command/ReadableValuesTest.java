package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.explorer.input.InputReader;
import dev.wirecord.explorer.send.AnswerText;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how the values that real codecs wrote are shown. */
class ReadableValuesTest {

    private static final Explainer EXPLAINER = new Explainer(Market.REGISTRY);

    @TempDir
    private Path directory;

    private static byte[] body(String constant) {
        byte[] stored = Market.stored(constant);
        return Arrays.copyOfRange(stored, Short.BYTES, stored.length);
    }

    private static Run explain(String message, byte[] body, String option) {
        String hex = HexFormat.of().formatHex(body);
        return Run.of("explain", "-cp", Market.CLASSES, "-b", "-a", message, "-v", "0", option, hex)
                .expect(0);
    }

    private Run segment(byte[] value, String message, String option) throws IOException {
        ByteBuffer batch =
                new RecordBatchBuilder().append(0, null, value).build().buffer();
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        Path file = Files.write(directory.resolve("00000000000000000000.log"), bytes);
        return Run.of("explain", "-cp", Market.CLASSES, "--value", "t=" + message, option, "-f", file.toString())
                .expect(0);
    }

    @Test
    void recordLinesShowJavaValues() throws IOException {
        assertContains(
                segment(Market.stored("EVERYTHING"), "Everything", "--all").out(),
                "{version: 0, price: 19.99, at: 2026-03-01T12:00:00.250Z, exact: 2026-03-01T12:00:00.250000001Z,"
                        + " day: 2026-03-01, time: 09:30, local: 2026-03-01T09:30:15,"
                        + " offset: 2026-03-01T08:30:00.250-03:30, zoned: 2026-03-01T13:00:00.250+01:00[Europe/Paris],"
                        + " timeout: PT1M30.5S, ratio: 0.1, lag: 7, shipped: 2026-03-01T12:00:00.250Z, tip: -0.50,"
                        + " epoch: null, closed: null, last: 3 NEW, next: 4 PAID, weight: null,",
                "text: \"bell \\u0007\", prices: [1E+3, 0],",
                "holidays: [1969-12-31]",
                "payments: [{card: {token: \"t\", status: 3 NEW, limit: 10}}]",
                "rates: {2026-03-01T12:00:00.250Z: 1.10}, waits: {3 NEW: PT-2H, 4 PAID: null}",
                "slots: {2.5: [12:00]}",
                "payment: {cash: {}}",
                "fee: 0.05}");
    }

    @Test
    void treesKeepTheWirePartsBeneathTheValue() {
        String tree = explain("Everything", body("EVERYTHING"), "--all")
                .out()
                .replaceAll(" +\\[0x.*", "")
                .replaceAll("(?m)^[ |]*\\+-- ", "")
                .replaceAll(" +", " ");

        assertContains(
                tree,
                "Price Decimal = 19.99\nScale int32 = 2\nUnscaled bytes = 0x07cf",
                "At int64 = 1772366400250 (2026-03-01T12:00:00.250Z)\n",
                "Ratio float64 = 0.10000000149011612 (0.1)\n",
                "= 7, present",
                "Epoch int32 = -1 (null)\n",
                "= 2026-03-01T12:00:00.250Z: 1.10\nKey int64",
                "= NEW: PT-2H\n",
                "Payment Payment = Cash\n");
    }

    @Test
    void jsonTreesGainAMemberAndKeepTheOthers() {
        JsonNode fields = explain("Sale", body("SALE"), "--json").json().at("/messages/0/tree/children/0/children");

        assertEquals("19.99", fields.at("/0/readable").asText());
        assertFalse(fields.get(0).has("text") || fields.get(0).has("value"));
        assertEquals("07cf", fields.at("/0/children/1/value").asText());
        assertEquals("2026-03-01T12:00:00.250Z", fields.at("/1/readable").asText());
        assertEquals(1772366400250L, fields.at("/1/value").longValue());
        assertEquals("1772366400250", fields.at("/1/text").asText());
    }

    @Test
    void jsonRecordsGainAMemberAndKeepTheirData() throws IOException {
        JsonNode value = segment(Market.stored("SALE"), "Sale", "--json").json().get("value");

        assertEquals(
                "{\"scale\":2,\"unscaled\":\"B88=\"}", value.at("/data/total").toString());
        assertEquals(
                "{'total':19.99,'at':'2026-03-01T12:00:00.250Z','items':{'cake':1,'tea':10},'payment':{'cash':{}}}",
                value.get("readable").toString().replace('"', '\''));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            000000020307cf00           | 7fffffff0307cf00           | price: {scale: 2147483647, unscaled: 0x07cf}
            0ee6b281                   | 3b9aca00                   | exact: {seconds: 1772366400, nanos: 1000000000}
            5061726973                 | 506172697a                 | zone: "Europe/Pariz"}
            ffffcec8                   | 7fffffff                   | offsetSeconds: 2147483647}
            00001f1aced9f000           | ffffffffffffffff           | time: -1,
            000000020307cf00           | 000000020307cf010500       | price: {scale: 2, unscaled: 0x07cf, tag 5:
            """)
    void invalidValuesAreShownAsWireValues(String valid, String invalid, String expected) throws IOException {
        String hex = HexFormat.of().formatHex(Market.stored("EVERYTHING"));
        assertTrue(hex.contains(valid), hex);
        byte[] value = HexFormat.of().parseHex(hex.replaceFirst(valid, invalid));

        assertContains(segment(value, "Everything", "--all").out(), expected);
        assertEquals(
                0,
                segment(value, "Everything", "--json")
                        .json()
                        .at("/value/version")
                        .asInt(-1));
    }

    @Test
    void aUnionWithTwoCasesHasNoValue() {
        byte[] body = HexFormat.of()
                .parseHex(
                        "00000000 01 00 0000000000000000 01 02 000a0101030000000001 0000 01020100 00".replace(" ", ""));
        JsonNode payment = explain("Sale", body, "--json").json().at("/messages/0/tree/children/0/children/3");

        assertEquals(2, payment.at("/children/0/children").size());
        assertFalse(payment.has("readable"));
    }

    @Test
    void truncatedAndCorruptValuesAreShown() {
        MessageSchema schema = Market.REGISTRY.codec("Everything").schema();
        byte[] body = body("EVERYTHING");
        Random random = new Random(1);
        for (int i = 0; i < body.length; i += 3) {
            byte[] corrupt = body.clone();
            corrupt[i] = (byte) random.nextInt();
            for (byte[] bytes : new byte[][] {corrupt, Arrays.copyOf(body, i)}) {
                MessageTree tree = EXPLAINER.body(schema, 0, bytes);
                assertContains(TextRenderer.render(tree), "Price");
                assertContains(AnswerText.line(Market.REGISTRY, tree.body().orElseThrow()), "price: ");
            }
        }
    }

    @Test
    void explainReadsTheOutputOfTheProxyBack() {
        MessageSchema schema = Market.REGISTRY.codec("QuoteRequest").schema();
        byte[] frame = FrameBytes.of(schema, 0, 0, "me", body("QUOTE"));
        String fields = AnswerText.of(
                Market.REGISTRY,
                EXPLAINER.request(ByteBuffer.wrap(frame)).body().orElseThrow(),
                UnaryOperator.identity());
        String printed = "12:00:00.000 \"me\" Quote v0 1B -> 1B\n  request:\n" + fields.indent(4);

        assertContains(printed, "price: 19.99", "lines:\n", "stops:\n");
        assertArrayEquals(frame, new InputReader(Market.REGISTRY).text(printed).bytes(), printed);
    }
}
