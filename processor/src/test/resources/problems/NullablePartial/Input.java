package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(nullable = "1+") Long count,
            //                     ^ [NullablePartial] count is encoded as an optional, so `nullable` must cover all of its versions. Add a new nullable field or, if this one is unreleased, write `nullable = "0+"`.
            @KafkaField(nullable = "0") java.time.DayOfWeek day,
            //                     ^ [NullablePartial] day is encoded as an optional, so `nullable` must cover all of its versions. Add a new nullable field or, if this one is unreleased, write `nullable = "0+"`.
            @KafkaField(versions = "1+", nullable = "1+") UUID id) {}
}
