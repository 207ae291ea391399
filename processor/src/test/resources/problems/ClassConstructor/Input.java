package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    static class Transfer {
        // ^ [ClassConstructor] Transfer has no constructor that the codec can call. Make the one without parameters public, or add a public one whose parameters have the names and types of its fields.
        String from;
        String to;

        private Transfer() {}

        Transfer(String source, String target) {}
    }
}
