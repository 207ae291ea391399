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
            //                       ^ [LockSetElement] size is new in the elements of the set lines, but readers of the locked versions 0-1 do not see it, and would reject elements that differ only in it as duplicates. Write `@KafkaField(versions = "2+", tag = 0) int size`, and raise org.example.Input.Order to `versions = "0-2"`. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
}
