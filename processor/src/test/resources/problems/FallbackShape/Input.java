package org.example;

import dev.wirecord.annotation.*;

class Input {

    sealed interface Payment {}

    @KafkaCode(0) record Cash() implements Payment {}

    @KafkaUnknown record Other(int code) implements Payment {}
  //^ [FallbackShape] The fallback Other must keep the unknown case. Declare it as `record Other(TaggedFields fields)`.

    abstract static sealed class Event {}

    @KafkaCode(0) static final class Placed extends Event {}

    @KafkaUnknown static final class Later extends Event {}
  //^ [FallbackShape] The fallback Later must keep the unknown case. Declare it as `final class Later extends Event { private final TaggedFields fields; public Later(TaggedFields fields) { this.fields = fields; } public TaggedFields fields() { return fields; } }`.
}
