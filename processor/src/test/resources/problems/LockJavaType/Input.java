package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Set<String> labels) {}
            //          ^ [LockJavaType] The collection of labels is locked as list, but is now set, and they differ in their order and in the duplicates that they accept. Restore it; to change it, also add `@KafkaField(versions = "2+") Set<String> newLabels`, and raise org.example.Input.Order to `versions = "0-2"`. Or, if stored data and released programs are not affected, change the line of org.example.Input.Order.Labels in the wire lock to `Labels []string 0+ set`. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
}
