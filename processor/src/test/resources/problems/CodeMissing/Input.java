package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(4) PAID, SENT, LOST }
    //                                                         ^ [CodeMissing] LOST has no code. Write `@KafkaCode(6)`.
    //                                                   ^ [CodeMissing] SENT has no code. Write `@KafkaCode(5)`.

    sealed interface Payment {}

    @KafkaCode(0) record Cash() implements Payment {}

    record Card() implements Payment {}
  //^ [CodeMissing] Card has no code. Write `@KafkaCode(1)`.
}
