package org.example.freight;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.record.Records;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.OpenEnum;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A message with the types that Java serialization or a record's implicit {@code equals} cannot handle. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record Manifest(
        Columns columns,
        Optional<OpenEnum<Stage>> stage,
        Optional<Mode> mode,
        @KafkaField(adapter = ExactInstant.class) Optional<Instant> sealedAt,
        Set<BigDecimal> rates,
        Set<Proof> proofs,
        Map<String, Integer> totals,
        Records log) {

    public record Columns(
            String[] names,
            Integer[] counts,
            float[] weights,
            Stage[] stages,
            Shipment.Stop[] stops,
            @KafkaField(adapter = Links.class) URI[] links) {

        private Object[] arrays() {
            return new Object[] {names, counts, weights, stages, stops, links};
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Columns that && Arrays.deepEquals(arrays(), that.arrays());
        }

        @Override
        public int hashCode() {
            return Arrays.deepHashCode(arrays());
        }
    }

    /** Encodes a URI as bytes, so that a built-in mapping to a string cannot replace it unnoticed. */
    static class UriBytes {
        static byte[] toWire(URI uri) {
            return uri.toString().getBytes(UTF_8);
        }

        static URI fromWire(byte[] bytes) {
            return URI.create(new String(bytes, UTF_8));
        }
    }

    /** An adapter that inherits its methods. */
    static final class Links extends UriBytes {}
}
