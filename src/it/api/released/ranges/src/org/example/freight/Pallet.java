package org.example.freight;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.io.ByteWriter;
import java.nio.ByteBuffer;
import java.util.List;

/** A recursive record. The program decodes only its own values, so the adapter has no depth limit. */
@KafkaMessage(type = MessageType.DATA, versions = "0")
public record Pallet(
        String label, @KafkaField(adapter = Nested.class) List<Pallet> children) {

    static final class Nested {
        static ByteBuffer toWire(Pallet child) {
            ByteWriter out = ByteWriter.gathering();
            PalletCodec.INSTANCE.write(out, child, 0);
            return out.toByteBuffer();
        }

        static Pallet fromWire(ByteBuffer bytes) {
            return PalletCodec.INSTANCE.at(0).decode(bytes);
        }
    }
}
