package org.example;

import dev.wirecord.annotation.*;

class Input {

    @interface JsonIgnore {}

    record User(@JsonIgnore String password, @JsonIgnore @KafkaField String internalId) {}
                                // ^ note [RecordComponentOmitted] password of User is stored, but Jackson omits it because of @JsonIgnore. If it must not be stored, remove it from the record; otherwise write `@KafkaField` on it.

    @KafkaEvent(byName = true)
    @SuppressWarnings("wirecord") // There is no wire lock.
    record Login(User user) {}
}
