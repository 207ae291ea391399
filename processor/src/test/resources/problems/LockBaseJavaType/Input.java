package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    @KafkaEvent(byName = true)
    record Order(List<String> note) {}
 // ^ [LockBaseJavaType] org.example.Input.Order.Note is "Note []string 1+ tag 64020 nullable 1+ set default null" in the base lock, but is now "Note []string 1+ tag 64020 nullable 1+ default null", and another adapter, collection or precision can change stored values. Restore its Java type and its line in the wire lock. If the change is deliberate, add a new line to wire.overrides: `org.example.Input.Order.Note: <reason>`.
 // ^ note [LockBaseFound] This build compares the wire lock with src/test/resources/problems/LockBaseJavaType/wire.lock.base, which check-lock.sh has written, and updates nothing. If that script is no longer running, delete that file and the others whose names start with it.
}
