package dev.wirecord.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.json.AsJson;
import dev.wirecord.support.Page;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls the formatter and the reader directly. JSON has single quotes for readability. */
class LinesTest {

    private static final Page MANUAL = Page.read("reference/console.md");
    private static final Order ORDER =
            new Order("Zo\u00eb", new BigDecimal("19.90"), Order.Status.PAID, Optional.empty());
    private static final String LINE = "{\"customer\":\"Zo\u00eb\",\"total\":19.90,\"status\":\"PAID\"}";

    private final Map<String, String> configs = new HashMap<>(Map.of("topic", "t"));

    @TempDir
    Path directory;

    @BeforeEach
    void exportSchema() throws IOException {
        configs.put("value.schema.file", export(Order.class));
    }

    @Test
    void keepsAVersionThatIsHigherThanNeeded() {
        String line = print(record(null, ORDER.bytes(1)));

        assertEquals(json("{'_version':1,'customer':'Zo\u00eb','total':19.90,'status':'PAID','due':null}"), line);
        assertArrayEquals(ORDER.bytes(1), parse(line).value());
    }

    @Test
    void theConfiguredRangeAppliesToLinesWithoutAVersion() {
        assertArrayEquals(ORDER.bytes(0), parse(LINE).value());
        configs.put("value.version", "1+");
        assertArrayEquals(ORDER.bytes(1), parse(LINE).value());
        assertArrayEquals(
                ORDER.bytes(0), parse(print(record(null, ORDER.bytes(0)))).value());
    }

    // Version 0 shows that the default range starts at 1.
    @KafkaEvent(byName = false, versions = "0-1", adapters = AsJson.class)
    record Run(@Nullable Long id, Duration took, URI link, Object input) {}

    @Test
    void anEventIsWrittenFromVersion1WithItsNulls() throws IOException {
        configs.put("value.schema.file", export(Run.class));
        byte[] stored = LinesTest_RunCodec.INSTANCE.encodeWithVersion(
                new Run(null, Duration.ofNanos(5), URI.create("urn:a"), List.of(1)), 1);
        String line = json("{'id':null,'took':'PT0.000000005S','link':'urn:a','input':'[1]'}");

        assertArrayEquals(stored, parse(line).value());
        assertArrayEquals(stored, parse(print(record(null, stored))).value());
    }

    @KafkaEvent(byName = true)
    record Visit(@Nullable String page, int count, @Nullable Long user) {}

    @Test
    void aValueWithTheTypeHeaderOfAnotherEventIsUnreadableOnlyWithTheProperty() throws IOException {
        configs.put("value.schema.file", export(Visit.class));
        // It has no type id, which would decide.
        byte[] stored = {0, 1, 0};
        String decoded = print(record(null, stored));
        ConsumerRecord<byte[], byte[]> record = record(null, stored);
        record.headers().add("wirecord.value.type", "Payment".getBytes(UTF_8));

        assertEquals(decoded, print(record));
        configs.put("type.header", "true");
        String line = print(record);
        assertTrue(line.startsWith(json("{'_error':'the header wirecord.value.type names Payment, not Visit',")), line);
        assertArrayEquals(stored, parse(line).value());

        assertEquals(decoded, print(record(null, stored)));
        record.headers().add("wirecord.value.type", "Visit".getBytes(UTF_8));
        assertEquals(decoded, print(record));
    }

    @KafkaEvent(byName = true)
    record Sale(String id) {}

    @Test
    void theTypeIdOutranksACopiedTypeHeader() throws IOException {
        configs.put("value.schema.file", export(Sale.class));
        configs.put("type.header", "true");
        byte[] sale = LinesTest_SaleCodec.INSTANCE.encodeWithVersion(new Sale("17"), 1);
        ConsumerRecord<byte[], byte[]> record = record(null, sale);
        record.headers().add("wirecord.value.type", "Visit".getBytes(UTF_8));

        assertEquals(print(record(null, sale)), print(record));
    }

    @Test
    void aValueWithTheTypeIdOfAnotherEventIsUnreadable() throws IOException {
        configs.put("value.schema.file", export(Visit.class));
        byte[] sale = LinesTest_SaleCodec.INSTANCE.encodeWithVersion(new Sale("17"), 1);

        String line = print(record(null, sale));

        assertTrue(line.startsWith(json("{'_error':")) && line.contains("the value is another event"), line);
        assertArrayEquals(sale, parse(line).value());
    }

    @Test
    void anEventByNameOmitsItsNulls() throws IOException {
        configs.put("value.schema.file", export(Visit.class));
        byte[] stored = LinesTest_VisitCodec.INSTANCE.encodeWithVersion(new Visit("home", 0, null), 1);
        String line = json("{'_version':1,'page':'home','count':0}");

        assertEquals(line, print(record(null, stored)));
        assertArrayEquals(stored, parse(line).value());
    }

    @Test
    void keepsTheTaggedFieldsOfANewerGeneration() {
        byte[] newer = HexFormat.of().parseHex("0000" + "0261" + "000000000100" + "01" + "010502abcd");

        String line = print(record(null, newer));

        assertTrue(line.endsWith(json("'_unknownTaggedFields':{'5':'q80='}}")), line);
        assertArrayEquals(newer, parse(line).value());
    }

    @Test
    void printsUnreadableRecordsWithTheirBytes() {
        byte[] unknownStatus = ORDER.bytes(0);
        unknownStatus[unknownStatus.length - 2] = 9;

        assertEquals(
                MANUAL.section("Unreadable records").blocks("json").get(0), print(record(null, "{}".getBytes(UTF_8))));
        assertTrue(print(record(null, unknownStatus))
                .endsWith(json("'_decoded':{'customer':'Zo\u00eb','total':19.90,'status':9}}")));
        for (byte[] value : List.of(unknownStatus, new byte[0], Arrays.copyOf(ORDER.bytes(0), 5))) {
            String line = print(record(null, value));

            assertTrue(line.startsWith(json("{'_error':'")), line);
            assertArrayEquals(value, parse(line).value());
        }
    }

    @Test
    void everyMutatedRecordIsOneLineThatTheReaderAccepts() {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            byte[] mutated = ORDER.bytes(1);
            mutated[random.nextInt(mutated.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt(32) : random.nextInt());

            String line = print(record(null, mutated));

            assertFalse(line.chars().anyMatch(Character::isISOControl), line);
            byte[] copy = parse(line).value();
            if (line.startsWith(json("{'_error'"))) {
                assertArrayEquals(mutated, copy);
            } else {
                assertEquals(
                        OrderCodec.INSTANCE.decodeWithVersion(mutated), OrderCodec.INSTANCE.decodeWithVersion(copy));
            }
        }
    }

    @Test
    void printsAndParsesTheEnvelopeOfTheManual() {
        for (String name : List.of(
                "print.key", "print.headers", "print.timestamp", "print.partition", "print.offset", "parse.key")) {
            configs.put(name, "true");
        }
        ConsumerRecord<byte[], byte[]> record = record("ann".getBytes(UTF_8), null);
        record.headers().add("trace", "a1".getBytes(UTF_8));

        String line = print(record);
        ProducerRecord<byte[], byte[]> parsed = parse(line);

        assertEquals(MANUAL.section("Envelopes").blocks("json").get(0), line);
        assertEquals(
                List.of(0, record.timestamp(), record.headers()),
                List.of(parsed.partition(), parsed.timestamp(), parsed.headers()));
        assertArrayEquals(record.key(), parsed.key());
        assertNull(parsed.value());
    }

    @Test
    void escapesTextAndKeepsBinaryKeysAndRepeatedHeaders() {
        configs.putAll(Map.of("print.key", "true", "print.headers", "true", "parse.headers", "true"));
        ConsumerRecord<byte[], byte[]> record = record(new byte[] {-1}, null);
        record.headers().add("h\n", "\u001b[2J\u009b".getBytes(UTF_8)).add("h\n", null);

        String line = print(record);

        assertEquals(
                json("{'headers':[{'key':'h\\n','value':'\\u001B[2J\\u009b'},{'key':'h\\n','value':null}],"
                        + "'key':{'_base64':'/w=='},'value':null}"),
                line);
        assertEquals(record.headers(), parse(line).headers());
        assertArrayEquals(record.key(), parse(line).key());
    }

    @Test
    void aKeySchemaTurnsOnTheEnvelope() throws IOException {
        configs.put("key.schema.file", export(Order.Key.class));
        configs.remove("value.schema.file");
        byte[] key = HexFormat.of().parseHex("0000" + "0000000000000007");

        assertEquals(json("{'key':{'_version':0,'id':7},'value':'hi'}"), print(record(key, "hi".getBytes(UTF_8))));
        assertArrayEquals(key, parse(json("{'key':{'id':7},'value':null}")).key());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAByteOrderMarkCrlfAndBlankLines(Charset charset) {
        Iterator<ProducerRecord<byte[], byte[]>> records =
                read(("\ufeff" + LINE + "\r\n \r\nnull\r\n\r\n").getBytes(charset));

        assertArrayEquals(ORDER.bytes(0), records.next().value());
        assertNull(records.next().value());
        assertFalse(records.hasNext());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'value' null}                              | , column 10: Unexpected character
            {'key':'a'}                                 | : expected an envelope
            {'kye':'a','value':null}                    | : unexpected member "kye" in the envelope
            {'key':7,'value':null}                      | : key: without a schema file, expected a string
            {'key':'\\ud800','value':null}              | : key: the string has an unpaired surrogate
            {'value':{'customer':7}}                    | : value: Order v1, customer: found the number 7
            {'value':{'_version':'1'}}                  | : value: _version must be an integer
            {'value':{'_version':2}}                    | : value: Order
            {'value':{'_base64':'AA==','total':1}}      | : value: unexpected member "total" in an object with _base64
            {'value':{'_base64':'!!!!'}}                | : value: Illegal base64 character
            {'value':null,'timestamp':1.5}              | : timestamp must be an integer from 0
            {'value':null,'partition':-1}               | : partition must be an integer from 0
            {'value':null,'headers':{'a':'b'}}          | : headers must be an array
            """)
    void reportsTheNumberOfAnInvalidLine(String line, String detail) {
        configs.put("parse.key", "true");
        Iterator<ProducerRecord<byte[], byte[]>> records =
                read(json("{'value':null}\n\n" + line).getBytes(UTF_8));

        assertNull(records.next().value());
        String message = failure(records);
        assertTrue(message.startsWith("Invalid input on line 3" + detail), message);
    }

    @Test
    void rejectsOtherEncodingsOnTheRightLine() {
        Iterator<ProducerRecord<byte[], byte[]>> records = read(("null\n" + LINE).getBytes(ISO_8859_1));

        assertNull(records.next().value());
        String reason = ": expected text in UTF-8, or in UTF-16 with a byte order mark. Save the file as UTF-8.";
        assertEquals("Invalid input on line 2, column " + (LINE.indexOf('\u00eb') + 1) + reason, failure(records));
        assertEquals("Invalid input on line 1, column 2" + reason, failure(read(LINE.getBytes(UTF_16LE))));
    }

    @ParameterizedTest
    @CsvSource({
        "value.schema.file, missing.json, missing.json: no such file",
        "value.version, 2+, value.version",
        "print.key, yes, print.key"
    })
    void rejectsAnInvalidConfig(String name, String value, String expected) {
        configs.put(name, value);

        ConfigException error = assertThrows(ConfigException.class, () -> new WirecordFormatter().configure(configs));

        assertTrue(String.valueOf(error.getMessage()).contains(expected), error.getMessage());
    }

    @Test
    void requiresASchema() {
        assertThrows(ConfigException.class, () -> new WirecordReader().configure(Map.of("topic", "t")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-0.00", "0E-10", "1E+400", "1E+2", "0.10", "12345678901234567890.123456789", "2.0E-3"})
    void keepsDecimalsExact(String number) {
        Order order = new Order("a", new BigDecimal(number), Order.Status.NEW, Optional.empty());
        String line = json("{'customer':'a','status':'NEW','total':" + number + "}");

        assertArrayEquals(order.bytes(0), parse(line).value());
        configs.put("parse.key", "true");
        assertArrayEquals(order.bytes(0), parse("{\"value\":" + line + "}").value());
    }

    @Test
    void trimsConfigValues() {
        configs.put("value.version", "1+");
        configs.put("parse.key", "false");
        configs.replaceAll((name, value) -> " " + value + " \t");

        assertEquals("t", parse(LINE).topic());
        assertArrayEquals(ORDER.bytes(1), parse(LINE).value());
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Contact(byte id) {
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) byte fax) {}
    }

    @Test
    void aCopyKeepsARetiredFieldAndANewValueDoesNot() throws IOException {
        configs.put("value.schema.file", export(Contact.class));
        byte[] old = {0, 0, 7, 1, 0, 1, 9};

        assertArrayEquals(old, parse(print(record(null, old))).value());
        assertArrayEquals(
                LinesTest_ContactCodec.INSTANCE.encodeWithVersion(new Contact((byte) 7), 0),
                parse(json("{'id':7,'fax':9}")).value());
    }

    private String export(Class<?> type) throws IOException {
        String schema = SchemaPrinter.print(CodecRegistry.load().codec(type).schema());
        return Files.writeString(directory.resolve(type.getSimpleName() + ".json"), schema)
                .toString();
    }

    private static ConsumerRecord<byte[], byte[]> record(byte @Nullable [] key, byte @Nullable [] value) {
        return new ConsumerRecord<>(
                "t",
                0,
                7,
                1_767_225_600_000L,
                TimestampType.CREATE_TIME,
                0,
                0,
                key,
                value,
                new RecordHeaders(),
                Optional.empty());
    }

    private String print(ConsumerRecord<byte[], byte[]> record) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        WirecordFormatter formatter = new WirecordFormatter();
        formatter.configure(configs);
        formatter.writeTo(record, new PrintStream(output, true, US_ASCII));
        String text = output.toString(UTF_8);
        assertTrue(text.endsWith("\n"), text);
        return text.substring(0, text.length() - 1);
    }

    private ProducerRecord<byte[], byte[]> parse(String line) {
        return read(line.getBytes(UTF_8)).next();
    }

    private Iterator<ProducerRecord<byte[], byte[]>> read(byte[] input) {
        WirecordReader reader = new WirecordReader();
        reader.configure(configs);
        return reader.readRecords(new ByteArrayInputStream(input));
    }

    private static String failure(Iterator<?> records) {
        return String.valueOf(
                assertThrows(SerializationException.class, records::next).getMessage());
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
