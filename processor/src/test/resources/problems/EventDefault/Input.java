package org.example;

import dev.wirecord.annotation.*;
import java.time.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(
            @KafkaField(defaultValue = "1") Integer count,
            //                         ^ [EventDefault] count is nullable in an event, so its default is null. Remove `defaultValue` or, unless the field was released as nullable, add `nullable = "none"`.
            @KafkaField(defaultValue = "MONDAY") DayOfWeek day,
            //                         ^ [EventDefault] day is nullable in an event, so its default is null. Remove `defaultValue` or, unless the field was released as nullable, add `nullable = "none"`.
            @KafkaField(defaultValue = "PT1S") Duration timeout,
            //                         ^ [EventDefault] timeout is nullable in an event, so its default is null. Remove `defaultValue`.
            @KafkaField(defaultValue = "1", nullable = "none") Integer required,
            @KafkaField(defaultValue = "web") String source) {}
}
