package org.example;

import dev.wirecord.annotation.*;
import java.util.Optional;

class Input {

    @KafkaEvent
    static class Order {
        private boolean paid;
                     // ^ [ClassFieldUnreadable] paid of Order cannot be read. Add the getter `public boolean isPaid()` or, if it need not be stored, make it transient.
        private String note;
                    // ^ [ClassFieldUnreadable] note of Order cannot be read. Add the getter `public String getNote()` or, if it need not be stored, make it transient.

        void setPaid(boolean paid) {}

        void setNote(String note) {}

        Optional<String> getNote() {
            return Optional.ofNullable(note);
        }
    }

    static class Money {
        private final long cents;
                        // ^ [ClassFieldUnreadable] cents of Money cannot be read. Add the getter `public long getCents()` or, if it need not be stored, make it transient. If you cannot edit the class, use an adapter: a class X with `static W toWire(Input.Money)` and `static Input.Money fromWire(W)` for a supported type W. Write `adapters = X.class` on the message, or `@KafkaField(adapter = X.class)` on the component.

        Money(long cents) {
            this.cents = cents;
        }
    }

    @KafkaEvent
    record Invoice(Money total) {}
}
