package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) @KafkaUnknown UNKNOWN }
    //                          ^ [FallbackWithCode] UNKNOWN has a code, so an unknown value would be written back as that code. Move @KafkaUnknown to a new constant without @KafkaCode.
}
