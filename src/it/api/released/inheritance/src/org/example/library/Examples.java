package org.example.library;

import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The values that are stored in the directory {@code values}. */
public final class Examples {

    private Examples() {}

    public static Map<String, BaseEvent> byFileName() {
        Loaned deposit = loaned();
        deposit.deposit = new BigDecimal("12.50");
        Loaned nulls = new Loaned();
        nulls.titles = null;
        Returned forwarded = returned();
        forwarded.unknown = TaggedFields.of(new TaggedField(3, ByteBuffer.wrap(new byte[] {7})));

        Map<String, BaseEvent> values = new LinkedHashMap<>();
        values.put("loaned-v1", loaned());
        values.put("deposit-v2", deposit);
        values.put("nulls-v1", nulls);
        values.put("returned-v1", returned());
        values.put("forwarded-v1", forwarded);
        return values;
    }

    private static Loaned loaned() {
        Loaned loaned = withBaseFields(new Loaned());
        loaned.titles.addAll(List.of("Emma", "Ulysses"));
        loaned.member = new Loaned.Member("Berg", "Ada");
        loaned.renewals = Map.of("Emma", 2);
        loaned.days = 14;
        return loaned;
    }

    private static Returned returned() {
        Returned returned = withBaseFields(new Returned("Emma", Returned.Condition.WORN));
        returned.setLate(true);
        return returned;
    }

    private static <T extends BaseEvent> T withBaseFields(T event) {
        event.setId(new UUID(1, 2));
        event.setOccurredAt(Instant.parse("2026-01-31T09:30:00.000000001Z"));
        event.setTraceId("t-17");
        event.setBranch("north");
        return event;
    }
}
