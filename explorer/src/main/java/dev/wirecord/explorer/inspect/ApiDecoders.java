package dev.wirecord.explorer.inspect;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RequestId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches the decoder of each API version. Thread-safe. */
public final class ApiDecoders {

    /** Kafka has fewer than 500 API versions, but corrupt frames can claim any number of them. */
    private static final int MAX_DECODERS = 2_000;

    private final CodecRegistry registry;
    private final Map<Integer, ApiDecoder> decoders = new ConcurrentHashMap<>();

    /** Creates decoders for the messages of a registry and the versions that Kafka 4 removed. */
    public ApiDecoders(CodecRegistry registry) {
        this.registry = registry;
    }

    /** Returns the decoder for the API version of an exchange. */
    public ApiDecoder of(Exchange exchange) {
        RequestId id = exchange.id();
        Integer key = id.apiVersion() << 16 | (id.apiKey() & 0xffff);
        ApiDecoder decoder = decoders.get(key);
        if (decoder == null) {
            decoder = new ApiDecoder(registry, id.apiKey(), id.apiVersion());
            if (decoders.size() < MAX_DECODERS) {
                decoders.put(key, decoder);
            }
        }
        return decoder;
    }
}
