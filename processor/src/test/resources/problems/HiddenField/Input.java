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
        //     ^ [HiddenField] password of User would be stored, but Jackson omits it because it has no public getter. Stored values may have it, so to keep it, write `@KafkaField` on password. If it must not be stored, declare `@KafkaRetired record Retired(String password) {}` in User instead, but never in a Kafka key, whose bytes must not change.
        String pin;
        //     ^ [HiddenField] pin of User would be stored, but Jackson omits it because of @JsonIgnore. Stored values may have it, so to keep it, write `@KafkaField` on pin. If it must not be stored, declare `@KafkaRetired record Retired(String pin) {}` in User instead, but never in a Kafka key, whose bytes must not change.
        public Credentials credentials;
        //                 ^ [HiddenField] credentials of User would be stored, but Jackson omits it because of @JsonIgnoreType. Stored values may have it, so to keep it, write `@KafkaField` on credentials. If it must not be stored, declare `@KafkaRetired record Retired(Input.Credentials credentials) {}` in User instead, but never in a Kafka key, whose bytes must not change.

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
        //            ^ [HiddenField] serial of Device would be stored, but Jackson omits it because of @JsonIncludeProperties. Stored values may have it, so to keep it, write `@KafkaField` on serial. If it must not be stored, declare `@KafkaRetired record Retired(String serial) {}` in Device instead, but never in a Kafka key, whose bytes must not change.
    }

    @JsonAutoDetect
    static class Detected {
        public String id;
        String name;
        //     ^ [HiddenField] name of Detected would be stored, but Jackson omits it because of @JsonAutoDetect. Stored values may have it, so to keep it, write `@KafkaField` on name. If it must not be stored, declare `@KafkaRetired record Retired(String name) {}` in Detected instead, but never in a Kafka key, whose bytes must not change.
    }

    record Card(@JsonIgnore String number, @JsonIgnore @KafkaField String internalId) {}
    //                             ^ [HiddenField] number of Card would be stored, but Jackson omits it because of @JsonIgnore. Stored values may have it, so to keep it, write `@KafkaField` on number. If it must not be stored, declare `@KafkaRetired record Retired(@KafkaField(after = "") String number) {}` in Card instead, but never in a Kafka key, whose bytes must not change.

    static class NoBean {
        String name;
    }

    @KafkaEvent(byName = false)
    record Session(User user, Device device, Detected detected, Card card, NoBean other) {}
}
