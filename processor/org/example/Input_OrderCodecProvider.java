package org.example;

import dev.wirecord.codec.CodecEntries;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * The codecs of this compilation, one line each. Looking one up loads that codec alone.
 */
@Generated("dev.wirecord.processor.ProviderProcessor")
public final class Input_OrderCodecProvider implements CodecProvider {
    private static final List<CodecEntry> ENTRIES = CodecEntries.of("org.example.",
            "data -1 1 0+ Input$Order");

    /**
     * For the service loader.
     */
    public Input_OrderCodecProvider() {
    }

    @Override
    public List<CodecEntry> entries() {
        return ENTRIES;
    }

    @Override
    public MessageCodec<?> codec(int index) {
        return switch (index) {
            case 0 -> Input_OrderCodec.INSTANCE;
            default -> throw new IndexOutOfBoundsException(index);
        };
    }
}
