package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order() {}
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockBaseFound/wire.lock is out of date for org.example.Input.Order. If check-lock.sh is no longer running, first delete src/test/resources/problems/LockBaseFound/wire.lock.base and the other files whose names start with it. Run a clean build in the default mode, `update`, and commit the file.
 // ^ note [LockBaseFound] This build compares the wire lock with src/test/resources/problems/LockBaseFound/wire.lock.base, which check-lock.sh has written, and updates nothing. If that script is no longer running, delete that file and the others whose names start with it.
}
