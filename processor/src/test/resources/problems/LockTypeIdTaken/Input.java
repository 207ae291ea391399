package org.example;

import dev.wirecord.annotation.*;

class Input {

    interface Cart {
        @KafkaEvent(byName = true)
        record Created(String id) {}
    }

    interface Invoice {
        @KafkaEvent(byName = true)
        record Created(String id) {}
     // ^ [LockTypeIdTaken] org.example.Input.Invoice.Created would get the type id of org.example.Input.Cart.Created, because both are named Created, so each would read the other's values without an error. Write another `name` in its @KafkaEvent. If both declare the same event, write `name = "Created"`.
    }
}
