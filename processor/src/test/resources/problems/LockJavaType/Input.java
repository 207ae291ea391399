package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Set<String> labels) {}
            //          ^ [LockJavaType] The collection of labels is locked as list, but is now set, and they differ in their order and in the duplicates that they accept. Restore it; to change it, end it with `versions = "0-1"` and add another with `versions = "2+"`, and raise the message to "0-2". Or, if stored data and released programs are not affected, change the line of org.example.Input.Order.Labels in the wire lock to `Labels []string 0+ set`.
}
