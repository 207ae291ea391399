package org.example;

import dev.wirecord.annotation.*;
import java.util.Set;

class Input {

    @KafkaEvent(byName = false)
    record Order(Set<Line> lines) {}

    record Line(Item item) {}

    record Item(int sku) {
        @KafkaRetired
        record Retired(@KafkaField(after = "sku") int color) {}
        //                                            ^ [RetiredInSet] Retired.color is retired in the elements of the set lines, so elements that differ only in it would be rejected as duplicates. Move it back.
    }
}
