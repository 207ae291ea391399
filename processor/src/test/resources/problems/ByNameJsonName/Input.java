package org.example;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.wirecord.annotation.*;

class Input {

    @interface JsonSetter {
        String value();
    }

    @interface JsonTypeName {
        String value();
    }

    record Flags(boolean isPaid, @KafkaField(name = "Open") boolean isOpen) {}
                      // ^ note [ByNameJsonName] isPaid is stored as Paid, but its JSON name is "isPaid", so a copy that uses that name would not match it. If no values are stored yet, write `@KafkaField(name = "IsPaid")` on it, and restore the event's block in the wire lock from the last release, or delete the block of a new event. Otherwise write `@KafkaField(name = "Paid")`.

    static class Customer {
        public String mail;
                   // ^ note [ByNameJsonName] mail is stored as Mail, but its JSON name is "e_mail", so a copy that uses that name would not match it. If no values are stored yet, write `@KafkaField(name = "EMail")` on it, and restore the event's block in the wire lock from the last release, or delete the block of a new event. Otherwise write `@KafkaField(name = "Mail")`.
        boolean isActive;

        @JsonSetter("e_mail")
        public void setMail(String mail) {
            this.mail = mail;
        }

        public boolean isActive() {
            return isActive;
        }
    }

    sealed interface Payment {
        @JsonTypeName("card")
        record CardPayment() implements Payment {}
     // ^ note [ByNameJsonName] CardPayment is stored as CardPayment, but its JSON name is "card", so a copy that uses that name would not match it. If no values are stored yet, write `@KafkaStruct(name = "Card")` on it, and restore the event's block in the wire lock from the last release, or delete the block of a new event. Otherwise write `@KafkaStruct(name = "CardPayment")`.

        @JsonTypeName("gift-card")
        record GiftCard() implements Payment {}
    }

    enum Status { @JsonProperty("in-progress") OPEN, @JsonProperty("done") @KafkaName("DONE") DONE }
               // ^ note [ByNameJsonName] OPEN is stored as OPEN, but its JSON name is "in-progress", so a copy that uses that name would not match it. If no values are stored yet, write `@KafkaName("in_progress")` on it, and restore the event's block in the wire lock from the last release, or delete the block of a new event. Otherwise write `@KafkaName("OPEN")`.

    @KafkaEvent(byName = true)
    @SuppressWarnings("wirecord") // There is no wire lock.
    record Order(Flags flags, Customer customer, Payment payment, Status status) {}
}
