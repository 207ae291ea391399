package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(tag = 0) Money tip) {}
            //                         ^ [LockTagLayout] tip is new, but its layout differs between the locked versions 0-1 because of Tip.Dollars, and a released program that keeps unknown tags may write it in another version. Give it a record that is the same in those versions, or write `versions = "2+"`, and raise the message to "0-2".

    record Money(@KafkaField(versions = "0") int dollars, @KafkaField(versions = "1+") int cents) {}
}
