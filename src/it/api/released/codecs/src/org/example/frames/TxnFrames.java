package org.example.frames;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.AddOffsetsToTxnRequest;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.util.function.Supplier;

/** Encodes a request from positional arguments and from a constant that the compiler inlines. */
public final class TxnFrames implements Supplier<byte[]> {

    @Override
    public byte[] get() {
        TaggedFields tags = TaggedFields.of(TaggedField.of(5, (byte) 6));
        RequestHeader header = new RequestHeader((short) ApiKeys.ADD_OFFSETS_TO_TXN, (short) 3, 7, "c", tags);
        AddOffsetsToTxnRequest body = new AddOffsetsToTxnRequest("txn", 8L, (short) 9, "group", TaggedFields.EMPTY);
        return new Frames(CodecRegistry.load()).encodeRequest(header, body);
    }
}
