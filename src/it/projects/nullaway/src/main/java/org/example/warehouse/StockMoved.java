package org.example.warehouse;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import java.net.URI;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event, whose codec and builders handle null also where the types do not declare it. */
@KafkaEvent(byName = false)
public record StockMoved(
        Long id,
        @Nullable String reason,
        Instant at,
        URI document,
        Collection<Item> items,
        @KafkaField(tag = 0) List<String> notes) {

    /** An item, whose fields need no conversion. */
    public record Item(String sku, int count) {}
}
