package dev.wirecord.codec;

import dev.wirecord.error.DuplicateCodecException;
import java.util.ArrayList;
import java.util.List;

/** Replaces requests and responses of the catalog with the user's records for the same APIs. */
final class CatalogReplacement {

    private CatalogReplacement() {}

    /**
     * Returns the user's codecs, and those of the catalog that they do not replace.
     *
     * @throws DuplicateCodecException if a record has the API key of one of Kafka's messages, but not its name
     */
    static CodecIndex of(CodecIndex own, CodecIndex catalog) {
        List<String> misnamed = new ArrayList<>();
        for (CodecSlot slot : own.all()) {
            CodecEntry entry = slot.entry();
            CodecSlot kafka = catalog.find(entry.type(), entry.apiKey());
            if (kafka != null && !kafka.entry().name().equals(entry.name())) {
                misnamed.add(entry.recordName() + " has API key " + entry.apiKey() + ", which is Kafka's "
                        + kafka.entry().name());
            }
        }
        if (!misnamed.isEmpty()) {
            throw LookupErrors.misnamed(misnamed);
        }
        return own.withUnclaimed(catalog);
    }
}
