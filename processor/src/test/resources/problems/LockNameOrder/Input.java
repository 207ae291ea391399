package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    static class Transfer {
        long to;
        //   ^ [LockNameOrder] to has another position, because the fields of a class are encoded in the order of their names, but version 1 is locked. Keep the record that Transfer was, and declare the class as a new event. If org.example.Input.Transfer itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
        long from;
    }
}
