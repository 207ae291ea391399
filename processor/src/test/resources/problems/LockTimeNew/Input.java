package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.MillisInstant;
import java.time.Instant;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+", adapters = MillisInstant.class)
    record Order(
            Instant expires) {}
                 // ^ [LockTimeNew] expires was a plain number, and would now be read as milliseconds since 1970, even if it was written in another unit. Restore it, and add `@KafkaField(versions = "1+") Optional<Instant> newExpires`, with `versions = "0-1"` on Order. Set newExpires only for values that expires cannot hold. Read expires when newExpires has its default, because released programs set only expires; see "Add a second field" in the manual's evolution.md. If all stored values and released programs use that unit, write `@SuppressWarnings("wirecord")` on expires, and remove it once wire.lock has the edit.
}
