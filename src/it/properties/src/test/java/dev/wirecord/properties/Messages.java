package dev.wirecord.properties;

import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.oracle.bridge.RecordMessage;
import dev.wirecord.oracle.draw.RandomValues;
import java.util.List;
import java.util.stream.IntStream;

/** Kafka's own messages, with values by chance. */
final class Messages {

    private static final KafkaCodecs CODECS = new KafkaCodecs();

    private static final List<RecordMessage<?>> ALL = IntStream.range(
                    0, CODECS.entries().size())
            // A retired message has no codec.
            .filter(index -> !CODECS.entries().get(index).versions().isNone())
            .<RecordMessage<?>>mapToObj(index -> RecordMessage.of(CODECS.codec(index)))
            .toList();

    private Messages() {}

    /** Any message. */
    static RecordMessage<?> any(Case each) {
        return each.of(ALL);
    }

    /** A version of the message. */
    static int version(RecordMessage<?> message, Case each) {
        int lowest = message.codec().versions().lowest();
        return lowest + each.random().nextInt(message.codec().versions().highest() - lowest + 1);
    }

    /** The bytes of a body that is right. */
    static byte[] body(RecordMessage<?> message, int version, Case each) {
        return message.encode(new RandomValues(message.schema()).draw(each.random(), version), version);
    }
}
