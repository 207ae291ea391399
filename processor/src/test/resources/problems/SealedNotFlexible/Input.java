package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(
            Payment payment) {}
            //      ^ [SealedNotFlexible] payment has the sealed type Payment, which needs tagged fields, but version 0 of Input.Order is not flexible and so has none. If version 0 was never released, write `flexible = "0+"` on Input.Order. Otherwise add the field as an Optional with `versions = "2+"`, and write `versions = "0-2"` on Input.Order.

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Classic(
            Map<String, Payment> payments) {}
            //                   ^ [SealedNotFlexible] payments has the sealed type Payment, which needs tagged fields, but version 0 of Input.Classic is not flexible and so has none. If version 0 was never released, write `flexible = "0+"` on Input.Classic. Otherwise add the field as an Optional with `versions = "2+"`, and write `versions = "0-2", flexible = "2+"` on Input.Classic.

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Early(
            @KafkaField(versions = "0") Optional<Payment> payment) {}
            //                     ^ [SealedNotFlexible] payment has the sealed type Payment, which needs tagged fields, but version 0 of Input.Early is not flexible and so has none. If version 0 was never released, write `flexible = "0+"` on Input.Early. Otherwise add the field with `versions = "2+"`, and write `versions = "0-2"` on Input.Early.

    sealed interface Payment {}

    @KafkaCode(0) record Cash() implements Payment {}
}
