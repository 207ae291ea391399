package net.example.shipping;

import dev.wirecord.annotation.KafkaEvent;

/** The shipping service's copy of an order: fewer fields, in another order and with another spelling. */
@KafkaEvent(byName = true, copyOf = "orders/OrderPlaced.json")
public record Order(Place address, Long total, String orderId) {

    public record Place(String city) {}
}
