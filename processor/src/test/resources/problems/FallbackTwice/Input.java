package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaUnknown UNKNOWN, @KafkaUnknown OTHER }
    //                                                      ^ [FallbackTwice] UNKNOWN is already the fallback for unknown codes. Replace this @KafkaUnknown with `@KafkaCode(1)`.
}
