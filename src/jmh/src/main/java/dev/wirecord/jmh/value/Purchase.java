package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** An order with 20 lines. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
record Purchase(String id, long customerId, long timestamp, List<Line> lines) {

    record Line(String sku, int quantity, long cents) {}

    static Purchase random(Random random) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            lines.add(
                    new Line("SKU-" + random.nextInt(1_000_000), 1 + random.nextInt(9), 99L + random.nextInt(20_000)));
        }
        return new Purchase(
                "order-" + random.nextInt(100_000_000),
                random.nextInt(10_000_000),
                1_790_000_000_000L + random.nextInt(),
                lines);
    }

    Purchase rebuild() {
        List<Line> built = new ArrayList<>(lines.size());
        for (Line line : lines) {
            built.add(new Line(line.sku, line.quantity, line.cents));
        }
        return new Purchase(id, customerId, timestamp, built);
    }

    Proto.Purchase toProtobuf() {
        Proto.Purchase.Builder builder =
                Proto.Purchase.newBuilder().setId(id).setCustomerId(customerId).setTimestamp(timestamp);
        for (Line line : lines) {
            builder.addLines(Proto.Line.newBuilder()
                    .setSku(line.sku)
                    .setQuantity(line.quantity)
                    .setCents(line.cents)
                    .build());
        }
        return builder.build();
    }

    AvroPurchase toAvro() {
        List<AvroLine> built = new ArrayList<>(lines.size());
        for (Line line : lines) {
            built.add(new AvroLine(line.sku, line.quantity, line.cents));
        }
        return new AvroPurchase(id, customerId, timestamp, built);
    }
}
