package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaEvent(byName = false)
    record Order(@KafkaField(tag = 0) int tip, TaggedFields unknown) {}
 // ^ note [LockDraftTag] Tip has tag 0 in versions 1, but programs that were built with draft version 2 know that tag only in the draft, and reject it in earlier versions. If any are deployed, upgrade them before you set the field.
}
