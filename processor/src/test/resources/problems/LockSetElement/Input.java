package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Set<Line> lines) {}

    record Line(
            long sku,
            @KafkaField(tag = 0) int size) {}
            //                       ^ [LockSetElement] size is new in the elements of the set lines, but readers of the locked versions 0-1 do not see it, and would reject elements that differ only in it as duplicates. Write `@KafkaField(versions = "2+", tag = 0) int size`, with `versions = "0-2"` on Order. In stored values, size reads as zero, unless you add a `defaultValue` now. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
}
