package org.example;

import dev.wirecord.annotation.*;

class Input {

    sealed interface Payment {}

    @KafkaCode(0) record Cash() implements Payment {}

    @KafkaCode(2) record Card() implements Payment {}
    //         ^ [CodeGap] The codes of Payment must run from 0 without gaps, but 1 is missing. Restore the record that had it or, if no such record was released, write `@KafkaCode(1)` here.
}
