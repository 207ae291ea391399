package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockBytesChange/wire.lock is out of date for org.example.Input.Order. Run a clean build in the default mode, `update`, and commit the file.
            Map<String, Integer> counts) {}
            //                   ^ note [LockBytesChange] counts became a Map, which sorts its entries by key and rejects duplicate keys. A program that reads a stored value and writes it again can now change its bytes, which breaks keys and foreign-key joins.
}
