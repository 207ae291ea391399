package dev.wirecord.samples.orders;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;

/**
 * A request to place an order.
 *
 * @param item the article
 * @param quantity how many of it to order
 * @param note the customer's note, added in version 1
 * @param timeoutMs the processing timeout, or zero for none
 */
// tag::readme[]
@KafkaMessage(apiKey = 1002, versions = "0-1", flexible = "0+")
public record PlaceOrderRequest(
        String item,
        int quantity,
        @KafkaField(versions = "1+") String note,
        @KafkaField(tag = 0, tagged = "0+") int timeoutMs) {}
// end::readme[]
