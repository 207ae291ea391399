package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    static class Transfer {
        long to;
        //   ^ [LockNameOrder] to has another position, because the fields of a class are encoded in the order of their names, but version 1 is locked. Keep the record that Transfer was, and declare the class as a new event. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
        long from;
    }
}
