package com.example;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Rejects every order, so that it passes through the retry and dead letter topics of each channel. */
@ApplicationScoped
class FailingHandlers {

    @Incoming("billing")
    void bill(Order order) {
        throw new IllegalStateException("cannot bill order " + order.id());
    }

    @Incoming("shipping")
    void ship(Order order) {
        throw new IllegalStateException("cannot ship order " + order.id());
    }

    @Incoming("returns")
    void takeBack(Order order) {
        throw new IllegalStateException("cannot take back order " + order.id());
    }
}
