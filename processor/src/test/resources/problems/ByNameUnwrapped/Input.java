package org.example;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.wirecord.annotation.*;

class Input {

    @interface JsonUnwrapped {}

    record Address(@JsonProperty("town") String city) {}

    record Customer(@JsonUnwrapped Address address) {}
                                        // ^ note [ByNameUnwrapped] address is stored as a nested struct despite @JsonUnwrapped, so a copy with flat fields would not find them. Nest them in every copy, and write `@KafkaField(name = "Address")` on it.

    @KafkaEvent(byName = true)
    record Order(Customer customer) {}
}
