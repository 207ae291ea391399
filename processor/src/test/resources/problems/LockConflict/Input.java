package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(int id) {}
 // ^ [LockConflict] Line 4 of wire.lock is a merge conflict marker. Do not combine the two sides: take the whole file from the branch that was released first, as with `git checkout <branch> -- wire.lock`, and run a clean build. The other branch's edits are then checked against it.
}
