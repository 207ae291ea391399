package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(
            Payment payment) {}
            //      ^ [SealedNotFlexible] Payment is encoded with tagged fields, but payment has it in version 0 of Input.Order, which is not flexible. Add the field as an Optional with `versions = "2+"`, and write `versions = "0-2"` on Input.Order; or, if version 0 is not released yet, write `flexible = "0+"` there.

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Classic(
            Map<String, Payment> payments) {}
            //                   ^ [SealedNotFlexible] Payment is encoded with tagged fields, but payments has it in version 0 of Input.Classic, which is not flexible. Add the field as an Optional with `versions = "2+"`, and write `versions = "0-2", flexible = "2+"` on Input.Classic; or, if version 0 is not released yet, write `flexible = "0+"` there.

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Early(
            @KafkaField(versions = "0") Optional<Payment> payment) {}
            //                     ^ [SealedNotFlexible] Payment is encoded with tagged fields, but payment has it in version 0 of Input.Early, which is not flexible. Add the field with `versions = "2+"`, and write `versions = "0-2"` on Input.Early; or, if version 0 is not released yet, write `flexible = "0+"` there.

    sealed interface Payment {}

    @KafkaCode(0) record Cash() implements Payment {}
}
