package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaEvent(byName = false)
    sealed interface OrderEvent {
    //     ^ note [EventWithoutFallback] OrderEvent has no fallback, so its readers reject every event type that is added later. Add `@KafkaUnknown record Other(TaggedFields fields) implements OrderEvent {}` to it.
        @KafkaCode(0)
        record Placed(String customer) implements OrderEvent {}
    }

    @KafkaEvent(byName = false)
    sealed interface Fee {
    //     ^ note [EventWithoutFallback] Fee has no fallback, so its readers reject every event type that is added later. Add `@KafkaUnknown record UnknownFee(TaggedFields fields) implements Fee {}` to it.
        @KafkaCode(0)
        record Other(int cents) implements Fee {}
    }

    @KafkaEvent(byName = false)
    sealed interface Refund {
        @KafkaCode(0)
        record Full() implements Refund {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Refund {}
    }

    @KafkaEvent(byName = false)
    @SuppressWarnings("wirecord")
    sealed interface Switch {
        @KafkaCode(0)
        record On() implements Switch {}
    }
}
