package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Payment payment,
            //      ^ [SealedShape] Sealed interface Payment cannot be encoded: Cash is not a record. Permit only records with @KafkaCode, or write `adapter = ...` on the field.
            Result<String> result,
            //             ^ [SealedShape] Sealed interface Result cannot be encoded: it is generic. Remove its type parameters.
            Event event) {}
            //    ^ [SealedShape] Sealed interface Event cannot be encoded: it has no codes. Write `@KafkaCode(0)`, `@KafkaCode(1)`, ... on its records.

    sealed interface Payment {}

    static final class Cash implements Payment {}

    sealed interface Result<T> {}

    record Done() implements Result<String> {}

    sealed interface Event {}

    record Started() implements Event {}
}
