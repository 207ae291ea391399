package org.example.delivery;

import dev.wirecord.annotation.*;
import java.time.*;
import java.util.*;

@KafkaMessage(type = MessageType.DATA, versions = "1-2", flexible = "1+", latestVersionUnstable = true)
public record Lease(
        @KafkaField(type = WireType.UINT32) Optional<Instant> end,

        @KafkaField(type = WireType.UINT32, nullable = "1+", tag = 0)
        Duration grace,

        List<Payment> payments,
        @KafkaField(type = WireType.UINT16) Term term,
        @KafkaField(type = WireType.UINT16, versions = "2+") Optional<LocalDate> renewal) {

    public record Payment(
            @KafkaField(type = WireType.UINT16) Optional<LocalDate> paid) {}

    @KafkaValue
    public record Term(Optional<LocalDate> until) {}
}
