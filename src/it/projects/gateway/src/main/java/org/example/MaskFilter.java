package org.example;

import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RecordMapper;
import java.nio.ByteBuffer;

/** Replaces the digits in the values of one topic: before they are stored, and in what was stored without the gateway. */
public final class MaskFilter {

    private MaskFilter() {}

    public static Filter of(String topic) {
        RecordMapper mask =
                (name, record, context) -> record.value() == null ? record : record.withValue(mask(record.value()));
        return Filter.records(topic::equals, mask, mask);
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
