package org.example;

import dev.wirecord.annotation.*;

class Input {

    sealed interface Payment {}

    @KafkaCode(0) record Cash() implements Payment {}

    @KafkaUnknown record Other(int code) implements Payment {}
  //^ [FallbackShape] The fallback Other must keep the unknown case. Declare it as `record Other(TaggedFields fields)`.
}
