package net.example.shipping;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.TaggedFields;

/** The shipping service's copy of an order: fewer fields, in another order and with another spelling. */
@KafkaEvent(copyOf = "orders/OrderPlaced.json")
public record Order(Place address, Long total, String orderId, TaggedFields unknown) {

    public record Place(String city, TaggedFields unknown) {}
}
