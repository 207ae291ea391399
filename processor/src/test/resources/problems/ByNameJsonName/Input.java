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
                      // ^ note [ByNameJsonName] isPaid is stored as Paid, but its JSON name is "isPaid", so another class that uses the JSON name would not match it. To keep the stored name, write `@KafkaField(name = "Paid")`. To match JSON, write `@KafkaField(name = "IsPaid")`, but only if no values are stored yet, and take the old name out of the wire lock; see "Undo an unreleased edit" in the manual's lock.md.

    static class Customer {
        public String mail;
                   // ^ note [ByNameJsonName] mail is stored as Mail, but its JSON name is "e_mail", so another class that uses the JSON name would not match it. To keep the stored name, write `@KafkaField(name = "Mail")`. To match JSON, write `@KafkaField(name = "EMail")`, but only if no values are stored yet, and take the old name out of the wire lock; see "Undo an unreleased edit" in the manual's lock.md.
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
     // ^ note [ByNameJsonName] CardPayment is stored as CardPayment, but its JSON name is "card", so another class that uses the JSON name would not match it. To keep the stored name, write `@KafkaStruct(name = "CardPayment")`. To match JSON, write `@KafkaStruct(name = "Card")`, but only if no values are stored yet, and take the old name out of the wire lock; see "Undo an unreleased edit" in the manual's lock.md.

        @JsonTypeName("gift-card")
        record GiftCard() implements Payment {}
    }

    enum Status { @JsonProperty("in-progress") OPEN, @JsonProperty("done") @KafkaName("DONE") DONE }
               // ^ note [ByNameJsonName] OPEN is stored as OPEN, but its JSON name is "in-progress", so another class that uses the JSON name would not match it. To keep the stored name, write `@KafkaName("OPEN")`. To match JSON, write `@KafkaName("in_progress")`, but only if no values are stored yet, and take the old name out of the wire lock; see "Undo an unreleased edit" in the manual's lock.md.

    @KafkaEvent(byName = true)
    record Order(Flags flags, Customer customer, Payment payment, Status status) {}
}
