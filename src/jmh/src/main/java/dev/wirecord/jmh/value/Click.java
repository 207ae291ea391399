package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.Random;

/** A small event. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
record Click(long userId, long timestamp, int position, boolean mobile, String page) {

    static Click random(Random random) {
        return new Click(
                random.nextInt(10_000_000),
                1_790_000_000_000L + random.nextInt(),
                random.nextInt(50),
                random.nextBoolean(),
                "/products/" + random.nextInt(100_000));
    }

    Click rebuild() {
        return new Click(userId, timestamp, position, mobile, page);
    }

    Proto.Click toProtobuf() {
        return Proto.Click.newBuilder()
                .setUserId(userId)
                .setTimestamp(timestamp)
                .setPosition(position)
                .setMobile(mobile)
                .setPage(page)
                .build();
    }

    AvroClick toAvro() {
        return new AvroClick(userId, timestamp, position, mobile, page);
    }
}
