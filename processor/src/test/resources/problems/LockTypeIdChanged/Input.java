package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, name = "Purchase")
    record Order(String id) {}
 // ^ [LockTypeIdChanged] Order is locked with the type id of the name Order, but is now named Purchase, so it would reject its stored values, and deployed programs would reject its new ones. Restore `name = "Order"` in @KafkaEvent. If no value of it is stored, remove ", type-id Order" from the first line of its block instead.
}
