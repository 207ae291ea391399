package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.testing.RoundTrip;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The catalog's codecs agree with kafka-clients, so the round-trip check must accept all of them. */
@Tag("slow")
class CatalogRoundTripTest {

    @Test
    void everyMessagePasses() {
        List<MessageCodec<?>> codecs = Comparison.codecs(new KafkaCodecs());

        assertFalse(codecs.isEmpty());
        codecs.forEach(codec -> RoundTrip.of(codec).iterations(10).check());
    }
}
