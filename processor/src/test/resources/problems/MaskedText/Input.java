package org.example;

import dev.wirecord.annotation.*;

class Input {

    @interface JsonSerialize {
        Class<?> using();
    }

    static class Mask {}

    @KafkaEvent(byName = true)
    record Payment(
            @JsonSerialize(using = Mask.class) String cardNumber,
            //                                        ^ [MaskedText] cardNumber of Payment would be stored in full, but Jackson writes it with Mask, which may mask or encrypt it. If it must not be stored, give it a `@KafkaField(adapter = ..)` that masks it. Otherwise write `@KafkaField` on cardNumber.
            @JsonSerialize(using = Mask.class) long cents) {}
}
