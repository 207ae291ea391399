package org.example.meters;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import java.util.List;

/** The original event. Its export says what each number reads as if it is missing. */
@KafkaEvent(byName = true)
public record MeterRead(
        String id,
        Long limit,
        @KafkaField(defaultValue = "1") int factor,
        List<Long> samples,
        List<Integer> phases) {}
