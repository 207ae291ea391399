package org.example;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.wirecord.annotation.*;

class Input {

    @interface JsonIgnore {}

    @interface JsonIgnoreType {}

    @interface JsonAutoDetect {}

    @interface JsonIncludeProperties {
        String[] value();
    }

    interface Login {
        @JsonIgnore
        String getPin();
    }

    @JsonIgnoreType
    record Credentials(String token) {}

    static class User implements Login {
        public String name;
        String password;
        //     ^ [HiddenField] password of User would be stored, but Jackson omits it because it has no public getter. If it must not be stored, use a class without it, or make it transient, which also hides it from JPA, Java serialization and some JSON mappers. Otherwise write `@KafkaField` on password.
        String pin;
        //     ^ [HiddenField] pin of User would be stored, but Jackson omits it because of @JsonIgnore. If it must not be stored, use a class without it, or make it transient, which also hides it from JPA, Java serialization and some JSON mappers. Otherwise write `@KafkaField` on pin.
        public Credentials credentials;
        //                 ^ [HiddenField] credentials of User would be stored, but Jackson omits it because of @JsonIgnoreType. If it must not be stored, use a class without it, or make it transient, which also hides it from JPA, Java serialization and some JSON mappers. Otherwise write `@KafkaField` on credentials.

        @KafkaField
        String internalId;

        @JsonProperty("mail")
        String email;

        @Override
        public String getPin() {
            return pin;
        }
    }

    @JsonIncludeProperties("ref")
    static class Device {
        @JsonProperty("ref")
        public String id;

        public String serial;
        //            ^ [HiddenField] serial of Device would be stored, but Jackson omits it because of @JsonIncludeProperties. If it must not be stored, use a class without it, or make it transient, which also hides it from JPA, Java serialization and some JSON mappers. Otherwise write `@KafkaField` on serial.
    }

    @JsonAutoDetect
    static class Detected {
        public String id;
        String name;
        //     ^ [HiddenField] name of Detected would be stored, but Jackson omits it because of @JsonAutoDetect. If it must not be stored, use a class without it, or make it transient, which also hides it from JPA, Java serialization and some JSON mappers. Otherwise write `@KafkaField` on name.
    }

    record Card(@JsonIgnore String number, @JsonIgnore @KafkaField String internalId) {}
    //                             ^ [HiddenField] number of Card would be stored, but Jackson omits it because of @JsonIgnore. If it must not be stored, remove it from the record. Otherwise write `@KafkaField` on number.

    static class NoBean {
        String name;
    }

    @KafkaEvent(byName = false)
    record Session(User user, Device device, Detected detected, Card card, NoBean other) {}
}
