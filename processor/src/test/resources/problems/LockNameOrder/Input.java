package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent
    static class Transfer {
        long to;
        //   ^ [LockNameOrder] to has another position, because the fields of a class are encoded in the order of their names, but version 1 is locked. Keep the record that Transfer was, and declare the class as a new event. If it was never released, restore the block of org.example.Input.Transfer in the wire lock from the last release, or delete the block to start again.
        long from;
    }
}
