package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Order(
            @KafkaField(tag = 0, nullable = "0+")
            BigDecimal limit,
                    // ^ [LockDefaultZero] limit is new and nullable, but values without it would read as zero or as a record of defaults, and not as null. To read null, write `@KafkaField(tag = 0, nullable = "0+", defaultValue = "null") BigDecimal limit`. If that default is intended, write `@SuppressWarnings("wirecord")` on limit, and remove it once wire.lock has the edit.
            TaggedFields unknown) {}
}
