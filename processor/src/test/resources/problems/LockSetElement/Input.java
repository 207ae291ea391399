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
            //                       ^ [LockSetElement] size is new in the elements of the set lines, but readers of the locked versions 0-1 do not see it, and would reject elements that differ only in it as duplicates. Write `@KafkaField(versions = "2+", tag = 0) int size`, with `versions = "0-2"` on Order. In stored values, size reads as zero, unless you add a `defaultValue` now. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
}
