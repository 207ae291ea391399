package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(
            @KafkaField(absent = "-1") int epoch,
            //                   ^ [AbsentType] `absent` applies to an optional or nullable field that is encoded as a number, boolean or UUID, but epoch is int. Declare it as Optional<Integer>, or remove `absent`.
            @KafkaField(absent = "none") Optional<String> note,
            //                   ^ [AbsentType] `absent` applies to an optional or nullable field that is encoded as a number, boolean or UUID, but note is Optional<String>. Remove `absent`.
            @KafkaField(absent = "-1") Map<String, OptionalInt> counts) {}
            //                   ^ [AbsentType] `absent` applies to an optional or nullable field that is encoded as a number, boolean or UUID, but counts is Map<String, OptionalInt>. Remove `absent`.

    @KafkaEvent(byName = false)
    record Shipped(
            @KafkaField(absent = "-1") java.time.Duration delay) {}
            //                   ^ [AbsentType] `absent` applies to an optional or nullable field that is encoded as a number, boolean or UUID, but delay is Duration, a struct. Remove `absent`.
}
