package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false, latestVersionUnstable = true)
    record Order(long id) {}
 // ^ note [LockDraftChanged] Draft version 1 of Order has changed, but programs that were built with the earlier draft still read it in its old layout, and may misread it. If any are deployed, upgrade them before this version is written, and discard the values that were stored in it.
}
