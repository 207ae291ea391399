package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Set<String> labels) {}
            //          ^ [LockJavaType] The collection of labels is locked as list, but is now set, and they differ in their order and in the duplicates that they accept. Restore it, and add `@KafkaField(versions = "2+") Set<String> newLabels`, with `versions = "0-2"` on Order. Set newLabels only for values that labels cannot hold. Read labels when newLabels has its default, because released programs set only labels; see "Add a second field" in the manual's evolution.md. If no stored value and no released program is affected, you can instead change the line of Labels in the block of org.example.Input.Order in wire.lock to `Labels []string 0+ set`.
}
