package com.example;

import io.micronaut.configuration.kafka.annotation.ErrorStrategy;
import io.micronaut.configuration.kafka.annotation.ErrorStrategyValue;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.configuration.kafka.exceptions.KafkaListenerException;
import io.micronaut.configuration.kafka.exceptions.KafkaListenerExceptionHandler;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.utils.Utils;

@KafkaListener(
        groupId = "billing",
        offsetReset = OffsetReset.EARLIEST,
        errorStrategy = @ErrorStrategy(ErrorStrategyValue.RESUME_AT_NEXT_RECORD))
class OrderHandler implements KafkaListenerExceptionHandler {

    private final OrderClient client;

    OrderHandler(OrderClient client) {
        this.client = client;
    }

    @Topic("orders")
    void accept(Order order) {
        if (order.quantity() <= 0) {
            throw new IllegalArgumentException("quantity must be positive, but was " + order.quantity());
        }
        client.send("accepted", order);
    }

    @Override
    public void handle(KafkaListenerException failure) {
        if (failure.getCause() instanceof RecordDeserializationException unreadable) {
            client.send("orders-dlt", Utils.toArray(unreadable.valueBuffer()));
        } else {
            failure.getConsumerRecord().ifPresent(record -> client.send("orders-dlt", (Order) record.value()));
        }
    }
}
