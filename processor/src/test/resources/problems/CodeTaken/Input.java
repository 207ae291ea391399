package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(0) PAID }
    //                                          ^ [CodeTaken] Code 0 is already used by NEW. Write `@KafkaCode(1)` on the newer of the two.
}
