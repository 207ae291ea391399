package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(tag = 0) Money tip) {}
            //                         ^ [LockTagLayout] tip is new, but its layout differs between the locked versions 0-1 because of Tip.Dollars, and a released program that keeps unknown tags may write it in another version. Write `@KafkaField(versions = "2+", tag = 0) Input.Money tip`, and raise org.example.Input.Order to `versions = "0-2"`. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
            //                         ^ note [LockTagDropped] tip is a new tag, but Order was locked without TaggedFields, so released programs that rewrite values drop it. If there are such programs, upgrade them before you set it, and add `TaggedFields unknown` to Order, which keeps its bytes.

    record Money(@KafkaField(versions = "0") int dollars, @KafkaField(versions = "1+") int cents) {}
}
