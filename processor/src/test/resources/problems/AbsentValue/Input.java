package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(
            @KafkaField(absent = "none") OptionalInt epoch,
            //                   ^ [AbsentValue] "none" cannot stand for an empty OptionalInt: an int32 is a number from -2147483648 to 2147483647, decimal or 0x hex. Write a wire value that no present value has.
            @KafkaField(absent = "1") Optional<Status> status,
            //                   ^ [AbsentValue] "1" cannot stand for an empty Optional<Input.Status>: it is the code of PAID. Write a wire value that no present value has.
            @KafkaField(absent = "-1", type = WireType.UINT16) OptionalInt port) {}
            //                   ^ [AbsentValue] "-1" cannot stand for an empty OptionalInt: a uint16 is a number from 0 to 65535, decimal or 0x hex. Write a wire value that no present value has.

    enum Status { @KafkaCode(1) PAID }
}
