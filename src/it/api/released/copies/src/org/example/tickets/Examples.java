package org.example.tickets;

import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The values that are stored in the directory {@code values}. */
public final class Examples {

    private Examples() {}

    public static Map<String, Object> byFileName() {
        Map<String, Object> extras = new LinkedHashMap<>();
        extras.put("fee", 19.99);
        extras.put("gates", List.of(3, "north", true));
        extras.put("tip", new BigDecimal("19.90"));
        // The earlier generation wrote a discount of 5.
        TaggedFields discount = TaggedFields.of(
                new TaggedField(537614, ByteBuffer.wrap(HexFormat.of().parseHex("01000000000000000500"))));

        Map<String, Object> values = new LinkedHashMap<>();
        values.put(
                "sold-v1", new TicketSold("t1", 4500L, OpenEnum.of(TicketSold.Seat.FLOOR), extras, TaggedFields.EMPTY));
        values.put("removed-v1", new TicketSold("t2", null, OpenEnum.of(TicketSold.Seat.BALCONY), null, discount));
        values.put("copy-v1", new Ticket("stalls", "t3", null, TaggedFields.EMPTY));
        return values;
    }
}
