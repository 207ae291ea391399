package dev.wirecord.samples.orders;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A request to place an order.
 *
 * @param items the quantity of each article
 * @param shipping the shipping method
 * @param note the customer's note, added in version 1
 * @param timeout the processing timeout, or zero for none
 */
// tag::readme[]
@KafkaMessage(apiKey = 1002, versions = "0-1", flexible = "0+")
public record PlaceOrderRequest(
        Map<String, Integer> items,
        Shipping shipping,
        @KafkaField(versions = "1+") Optional<String> note,
        @KafkaField(tag = 0, tagged = "0+") Duration timeout) {

    public enum Shipping {
        @KafkaCode(0)
        STANDARD,
        @KafkaCode(1)
        EXPRESS
    }
}
// end::readme[]
