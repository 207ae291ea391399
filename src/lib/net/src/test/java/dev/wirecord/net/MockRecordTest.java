package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MockRecordTest {

    @AutoClose
    private final MockBroker kafka = MockBroker.start();

    @Test
    void returnsCopiesOfBytesThatAreNotUtf8() {
        byte[] key = {(byte) 0xc3};
        byte[] value = {0, 1, (byte) 0xff};
        MockRecord record = kafka.topic("orders").produce(key, value).records().get(0);

        record.valueBytes()[0] = 7;

        assertArrayEquals(key, record.keyBytes());
        assertArrayEquals(value, record.valueBytes());
    }

    @Test
    void distinguishesNullFromEmpty() {
        MockTopic topic = kafka.topic("orders").add(null, "").add("", null);

        assertNull(topic.records().get(0).keyBytes());
        assertArrayEquals(new byte[0], topic.records().get(0).valueBytes());
        assertArrayEquals(new byte[0], topic.records().get(1).keyBytes());
        assertNull(topic.records().get(1).valueBytes());
    }

    @Test
    void printsTextAndEscapesBinaryData() {
        byte[] value = {0, 'a', 0x1b, '\n', (byte) 0xff, (byte) 0xc3, (byte) 0xa4, (byte) 0xc3};
        MockTopic topic =
                kafka.topic("orders").create(1).produce(new byte[0], value).add(null, "two apples");

        assertEquals(
                "[0@0 =\\x00a\\x1b\\x0a\\xffä\\xc3, 0@1 null=two apples]",
                topic.records().toString());
    }
}
