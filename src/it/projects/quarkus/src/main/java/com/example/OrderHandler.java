package com.example;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

@ApplicationScoped
class OrderHandler {

    @Incoming("orders")
    @Outgoing("accepted")
    Order accept(Order order) {
        if (order.quantity() <= 0) {
            throw new IllegalArgumentException("quantity must be positive, but was " + order.quantity());
        }
        return order;
    }
}
