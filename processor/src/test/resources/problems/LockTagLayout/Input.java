package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            TaggedFields unknown,
            @KafkaField(tag = 0) Money tip) {}
            //                         ^ [LockTagLayout] tip is new, but its layout differs between the locked versions 0-1 because of Tip.Dollars, and a released program that keeps unknown tags may write it in another version. Write `@KafkaField(versions = "2+", tag = 0) Input.Money tip`, with `versions = "0-2"` on Order. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.

    record Money(@KafkaField(versions = "0") int dollars, @KafkaField(versions = "1+") int cents) {}
}
