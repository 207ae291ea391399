package dev.wirecord.conversation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.MalformedMessageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordingTest {

    /** Heartbeats of a client without a name: API 12 in version 0, and their answers. */
    private static final String REQUEST = "0000000a 000c 0000 000000%02x ffff";

    private static final String ANSWER = "00000006 000000%02x 0000";

    /** Written by the first release that records; every later one opens it. */
    private static final String FORMAT_1 = "8957495245434f52440d0a 01"
            + "00000047 02 0000000069b2c3d4 075bcd15 000000000016e360 0000000e 3132372e302e302e313a35303030"
            + "0000000e 0000000a000c000000000001ffff 0000000a 00000006000000010000";

    private final Conversation conversation =
            new Conversation("127.0.0.1:5000", () -> "kafka-1:9092", InstantSource.system());
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();

    @Test
    void whatWasSaidIsReadAgain() throws IOException {
        Exchange answered = conversation.request(frame(REQUEST, 1));
        conversation.answer(answered, frame(ANSWER, 1));
        Exchange open = conversation.request(frame(REQUEST, 2));
        record(answered, open);

        List<Exchange> read = read(file.toByteArray());

        assertEquals(2, read.size());
        assertEquals(answered.id(), read.get(0).id());
        assertEquals(answered.client(), read.get(0).client());
        assertEquals(Optional.of("kafka-1:9092"), read.get(0).broker());
        assertEquals(answered.time(), read.get(0).time());
        assertEquals(answered.latency(), read.get(0).latency());
        assertEquals(answered.frame(), read.get(0).frame());
        assertEquals(answered.answer(), read.get(0).answer());
        assertEquals(Optional.empty(), read.get(1).answer());
        assertTrue(read.get(1).expectsResponse());
    }

    @Test
    void format2AddsTheBrokerAddressToFormat1() throws IOException {
        String format2 = FORMAT_1.replace("0d0a 0100000047", "0d0a 020000004e") + "00000003 623a39";

        Exchange before = read(hex(FORMAT_1)).get(0);
        Exchange after = read(hex(format2)).get(0);
        record(after);

        assertEquals(Optional.empty(), before.broker());
        assertEquals(Optional.of("b:9"), after.broker());
        assertEquals(before.answer(), after.answer());
        assertArrayEquals(hex(format2), file.toByteArray());
    }

    @Test
    void aFileThatBreaksOffIsReadUpToThere() throws IOException {
        record(conversation.request(frame(REQUEST, 1)), conversation.request(frame(REQUEST, 2)));
        byte[] whole = file.toByteArray();
        int beginning = RecordingFormat.header().length;
        int entry = (whole.length - beginning) / 2;

        for (int length = beginning; length < whole.length; length++) {
            int there = (length - beginning) / entry;
            assertEquals(there, read(Arrays.copyOf(whole, length)).size(), "of " + length + " bytes");
        }
    }

    @Test
    void anAnswerBeforeItsRequestIsKept() throws IOException {
        Instant time = Instant.parse("2026-01-01T00:00:00Z");
        Iterator<Instant> clock = List.of(time, time.minusSeconds(5)).iterator();
        Conversation setBack = new Conversation("", clock::next);
        Exchange exchange = setBack.request(frame(REQUEST, 1));
        setBack.answer(exchange, frame(ANSWER, 1));
        record(exchange);

        Exchange read = read(file.toByteArray()).get(0);

        assertEquals(Optional.of(frame(ANSWER, 1)), read.answer());
        assertEquals(Optional.of(Duration.ZERO), read.latency());
    }

    @Test
    void recordingsOfFormat1AreRead() throws IOException {
        Exchange exchange = read(hex(FORMAT_1)).get(0);

        assertEquals(new RequestId(12, 0, 1), exchange.id());
        assertEquals("127.0.0.1:5000", exchange.client());
        assertEquals("2026-03-12T13:47:00.123456789Z", exchange.time().toString());
        assertEquals(1_500_000, exchange.latency().orElseThrow().toNanos());
        assertEquals(frame(ANSWER, 1), exchange.answer().orElseThrow());
    }

    @Test
    void aTokenThatWasRecordedAsARequestIsReadAsAToken() throws IOException {
        String plain = "00 616c 00 733363726574"; // user al, password s3cret

        Exchange exchange =
                read(hex(FORMAT_1.replace("000c000000000001ffff", plain))).get(0);

        assertTrue(exchange.isToken());
        assertEquals(new RequestId(-1, -1, -1), exchange.id());
        assertEquals(ByteBuffer.wrap(hex("0000000a" + plain)), exchange.frame());
    }

    @Test
    void aRequestThatWasMaskedAfterItsIdKeepsTheId() throws IOException {
        Exchange exchange = read(hex(FORMAT_1.replace("000c000000000001ffff", "0024 0063 00000001 2a2a")))
                .get(0);

        assertEquals(new RequestId(36, 99, 1), exchange.id());
        assertEquals(exchange.frame(), new Redactor(CodecRegistry.of()).request(exchange));
    }

    @Test
    void whatIsNoRecordingIsRefused() {
        byte[] later = hex(FORMAT_1);
        later[RecordingFormat.header().length - 1] = 3;
        MalformedMessageException refusal = assertThrows(MalformedMessageException.class, () -> read(later));
        assertTrue(
                refusal.toString().contains("unsupported recording format 3: this release reads formats 1 to 2"),
                refusal::toString);
        assertThrows(
                MalformedMessageException.class, () -> read(frame(REQUEST, 1).array()));
        byte[] damaged = hex(FORMAT_1);
        damaged[RecordingFormat.header().length + 4 + 21 + 3] = 99;
        assertThrows(MalformedMessageException.class, () -> read(damaged));
        byte[] noTime = hex(FORMAT_1);
        noTime[RecordingFormat.header().length + 4 + 1] = 0x7f;
        assertThrows(MalformedMessageException.class, () -> read(noTime));
    }

    private void record(Exchange... exchanges) throws IOException {
        try (RecordingWriter writer = new RecordingWriter(file, new Redactor(CodecRegistry.of()))) {
            for (Exchange exchange : exchanges) {
                writer.write(exchange);
            }
        }
        assertArrayEquals(RecordingFormat.header(), Arrays.copyOf(file.toByteArray(), 12));
    }

    private static List<Exchange> read(byte[] bytes) throws IOException {
        List<Exchange> exchanges = new ArrayList<>();
        try (RecordingReader reader = new RecordingReader(new ByteArrayInputStream(bytes))) {
            for (Optional<Exchange> next = reader.next(); next.isPresent(); next = reader.next()) {
                exchanges.add(next.get());
            }
        }
        return exchanges;
    }

    private static ByteBuffer frame(String hex, int correlationId) {
        return ByteBuffer.wrap(hex(String.format(hex, correlationId)));
    }

    private static byte[] hex(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }
}
