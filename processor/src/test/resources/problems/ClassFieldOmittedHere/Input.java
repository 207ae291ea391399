package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    @interface JsonIgnoreProperties {
        String[] value();
    }

    @interface JsonIncludeProperties {
        String[] value();
    }

    record User(String name, String password) {}

    static class Team {
        @JsonIncludeProperties("name")
        public List<User> members;
                       // ^ note [ClassFieldOmittedHere] password of User is stored, but Jackson omits it because of @JsonIncludeProperties on members. If it must not be stored, use a class without that field here; otherwise write `@KafkaField` on it.

        @JsonIgnoreProperties("hibernateLazyInitializer")
        public User owner;
    }

    record Order(Team team, @JsonIgnoreProperties("password") User buyer) {}
                                                                // ^ note [ClassFieldOmittedHere] password of User is stored, but Jackson omits it because of @JsonIgnoreProperties on buyer. If it must not be stored, use a class without that field here; otherwise write `@KafkaField` on it.

    @KafkaEvent
    @SuppressWarnings("wirecord") // There is no wire lock.
    record Placed(Order order) {}
}
