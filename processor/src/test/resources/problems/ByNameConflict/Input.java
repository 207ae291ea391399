package org.example;

import dev.wirecord.annotation.*;

class Input {

    @interface JsonProperty { String value(); }

    @KafkaEvent(byName = true)
    record Order(@JsonProperty("order_id") String id) {
    //                                            ^ [ByNameConflict] id has both @JsonProperty("number") and @JsonProperty("order_id"), but its name decides its tag. Choose one with `@KafkaField(name = ...)`.
        @JsonProperty("number") public String id() { return id; }
    }
}
