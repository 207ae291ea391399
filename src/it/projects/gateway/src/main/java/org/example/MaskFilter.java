package org.example;

import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RecordMapper;
import java.nio.ByteBuffer;

/**
 * Replaces the digits in the values of one topic: before they are stored, and in what was stored without the gateway. It also
 * masks the topic's {@linkplain DeadLetters dead letters}, which have the stored values.
 */
public final class MaskFilter {

    private MaskFilter() {}

    public static Filter of(String topic) {
        RecordMapper mask = (name, record, context) -> {
            boolean isMasked = name.equals(topic) || DeadLetters.canBeFrom(topic, record);
            return isMasked && record.value() != null ? record.withValue(mask(record.value())) : record;
        };
        return Filter.records(name -> name.equals(topic) || DeadLetters.isDeadLetterTopic(name), mask, mask);
    }

    private static ByteBuffer mask(ByteBuffer value) {
        ByteBuffer masked = ByteBuffer.allocate(value.remaining());
        while (value.hasRemaining()) {
            byte next = value.get();
            masked.put(next >= '0' && next <= '9' ? (byte) '*' : next);
        }
        return masked.flip();
    }
}
