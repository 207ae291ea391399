package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.frame.FailureFrame;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The short frames that fail a custom API's call are malformed for Kafka's APIs. */
class TruncatedResponsesTest {

    @Test
    void noResponseOfKafkaReadsAsAFailedCall() {
        for (CodecEntry entry : Catalog.REGISTRY.entries()) {
            if (entry.type() != MessageType.RESPONSE || entry.versions().isNone()) {
                continue;
            }
            MessageSchema schema = Catalog.REGISTRY.response(entry.apiKey()).schema();
            for (int version = entry.versions().lowest();
                    version <= entry.versions().highest();
                    version++) {
                for (String hex : List.of("0000000400000007", "0000000600000007002c")) {
                    ByteBuffer frame = ByteBuffer.wrap(HexFormat.of().parseHex(hex));

                    assertEquals(
                            Optional.empty(), FailureFrame.read(schema, version, frame), entry.name() + " v" + version);
                }
            }
        }
    }
}
