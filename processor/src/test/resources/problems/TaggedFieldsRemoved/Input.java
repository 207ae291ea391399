package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order() {}
 // ^ note [TaggedFieldsRemoved] Order was locked with TaggedFields, but no longer has it, so rewriting a value drops the fields that only other releases have. Restore `TaggedFields unknown` or, if that loss is intended, write `@SuppressWarnings("wirecord")` on Order.
}
