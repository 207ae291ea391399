package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;
import java.time.LocalDate;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(@KafkaField(tag = 7, type = WireType.UINT16) LocalDate due, TaggedFields unknown) {}
    //                                                                  ^ note [CopyUnsignedTime] due reads a signed time, but the original in Order.json has an unsigned type and a `@KafkaValue` wrapper. If the original wraps the time itself, this copy misreads its values, so keep `type` and wrap the time here too. If it wraps an `Optional`, export its schema again with this Wirecord release.
    //                                               ^ note [WireTypeIgnored] `type = UINT16` has no effect on due, because a time in a nullable struct is stored as an int32. For a new field, get the unsigned type by replacing LocalDate with a wrapper such as `@KafkaValue record Narrow(LocalDate value)`. For a released field, keep `type` until the corrected wire lock is merged; see "Unsigned times that can be null" in Wirecord's CHANGELOG.md.
}
