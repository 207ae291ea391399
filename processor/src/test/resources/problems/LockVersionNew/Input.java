package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false, versions = "1-2")
    //                                     ^ note [LockVersionNew] Version 2 of Order is new, and released programs reject it. Upgrade all readers before you set a field that needs it, or raise the version that writers use.
    record Order() {}
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockVersionNew/wire.lock is out of date for org.example.Input.Order. Run a clean build in the default mode, `update`, and commit the file.
}
