package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(int id) {}
 // ^ [LockMissing] The wire lock src/test/resources/problems/LockMissing/wire.lock does not exist, so there is nothing to compare with. Restore it from version control or, if nothing is released yet, create it as an empty file.
}
