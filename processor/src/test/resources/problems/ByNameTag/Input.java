package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String orderId, String orderID) {}
    //                                  ^ [ByNameTag] orderId and orderID have the same tag 561301. Give the newer one another name, or `@KafkaField(tag = 14515)`.
}
