package org.example.parcels;

import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The values that are stored in the directory {@code values}. */
public final class Examples {

    private static final UUID ID = new UUID(1, 2);

    private Examples() {}

    public static Map<String, ParcelEvent> byFileName() {
        Recipient recipient = new Recipient();
        recipient.setName("Ada Berg");
        recipient.setFloor(3);
        recipient.setBusiness(true);

        Map<String, ParcelEvent> values = new LinkedHashMap<>();
        values.put(
                "sent-v1",
                new ParcelEvent.Sent(
                        ID, recipient, List.of("fragile", "gift"), ParcelEvent.Size.LARGE, 1200, TaggedFields.EMPTY));
        values.put("nulls-v1", new ParcelEvent.Sent(null, new Recipient(), null, null, 0, TaggedFields.EMPTY));
        values.put("delivered-v1", new ParcelEvent.Delivered(ID, Instant.parse("2026-01-31T09:30:00.000000001Z")));
        // The earlier generation wrote this one, with a discount of 5.
        values.put("removed-v1", new ParcelEvent.Sent(ID, null, null, null, 250, tag(537614, "01000000000000000500")));
        values.put("other-v1", new ParcelEvent.Other(tag(99, "0100")));
        return values;
    }

    private static TaggedFields tag(int tag, String hex) {
        return TaggedFields.of(
                new TaggedField(tag, ByteBuffer.wrap(HexFormat.of().parseHex(hex))));
    }
}
