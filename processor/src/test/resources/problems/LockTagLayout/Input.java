package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(tag = 0) Money tip) {}
            //                         ^ [LockTagLayout] tip is new, but its layout differs between the locked versions 0-1 because of Tip.Dollars, and a released program that keeps unknown tags may write it in another version. Write `@KafkaField(versions = "2+", tag = 0) Input.Money tip`, with `versions = "0-2"` on Order. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
            //                         ^ note [LockTagDropped] tip is a new tagged field, but released programs have no TaggedFields in Order, so they drop it when they read a value and write it again. Upgrade such programs before you set it. Also add `TaggedFields unknown` to Order, so that this release keeps the fields of later ones.

    record Money(@KafkaField(versions = "0") int dollars, @KafkaField(versions = "1+") int cents) {}
}
