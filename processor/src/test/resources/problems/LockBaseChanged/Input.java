package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order() {}
 // ^ [LockBaseChanged] org.example.Input.Order has "Note string 1+ tag 64020 nullable 1+ default null" in the base lock, but the wire lock now has no such tag, probably after a revert or a merge. Restore the lock with `git checkout <base commit> -- wire.lock` in its directory, and run a clean build. The lock then remembers what was deployed, or shows how to make the edit.
}
