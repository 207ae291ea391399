package dev.wirecord.jmh.types;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** An order in its third version: it gained a note, and then a tip and a discount on each line. */
@KafkaMessage(type = MessageType.DATA, versions = "0-2", flexible = "0+")
public record GrownOrder(
        String id,
        long customerId,
        List<Line> lines,
        @KafkaField(versions = "1+") Optional<String> note,
        @KafkaField(versions = "2+") BigDecimal tip,
        TaggedFields rest) {

    /** One position of the order. */
    public record Line(
            String sku,
            int quantity,
            long cents,
            @KafkaField(versions = "2+") int discount) {}

    /** Creates an order that needs the given version. With lines, only the last one needs version 2. */
    public static GrownOrder random(Random random, int size, int version) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            lines.add(new Line(
                    "SKU-" + random.nextInt(1_000_000),
                    1 + random.nextInt(9),
                    99L + random.nextInt(20_000),
                    version == 2 && i == size - 1 ? 5 : 0));
        }
        return new GrownOrder(
                "order-" + random.nextInt(100_000_000),
                random.nextInt(10_000_000),
                lines,
                version == 1 ? Optional.of("gift") : Optional.empty(),
                version == 2 && size == 0 ? BigDecimal.valueOf(1 + random.nextInt(500), 2) : BigDecimal.ZERO,
                TaggedFields.EMPTY);
    }
}
