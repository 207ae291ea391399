package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(int id) {}
 // ^ [LockMerged] The fields of org.example.Input.Order do not match the hash in line 4 of wire.lock, so two branches have changed them. Take the whole file from the branch that was released first, as with `git checkout <branch> -- wire.lock`, and run a clean build. If you changed the fields by hand and no release has the old layout, delete the hash line.
}
