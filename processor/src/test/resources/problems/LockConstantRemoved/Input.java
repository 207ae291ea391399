package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.OpenEnum;

class Input {

    enum Status { NEW }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockConstantRemoved/wire.lock is out of date for org.example.Input.Order. Run a clean build in the default mode, `update`, and commit the file.
            OpenEnum<Status> status) {}
            //               ^ note [LockConstantRemoved] Constant PAID of status was removed, and stays reserved. Stored values and released programs can still have it, so handle it as an unknown value.
}
