package org.example;

import dev.wirecord.annotation.*;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Delivery(String id) {
        @KafkaRetired
        record Retired(
                @KafkaField(after = "", type = WireType.UINT16) Optional<LocalDate> due,
        //                                                                          ^ note [RetiredUnsignedTime] The schema has a uint16 for the time Retired.due, but releases since 0.1.1392 write such a time as an int32 until its field is retired. If those releases wrote your values, remove `type` from the time, or readers can fail on the values or misread them. If only earlier releases did, replace the time with a @KafkaValue record that wraps it; see "Unsigned times that can be null" in Wirecord's CHANGELOG.md.
                @KafkaField(tag = 0) Stop stop) {}
        //                                ^ note [RetiredUnsignedTime] The schema has a uint32 for the time `at` in Retired.stop, but releases since 0.1.1392 write such a time as an int64 until its field is retired. If live fields use the same records, first give the retired field its own copies of them. If those releases wrote your values, remove `type` from the time, or readers can fail on the values or misread them. If only earlier releases did, replace the time with a @KafkaValue record that wraps it; see "Unsigned times that can be null" in Wirecord's CHANGELOG.md.
    }

    record Stop(@KafkaField(type = WireType.UINT32) Optional<LocalTime> at) {}
}
