package net.example;

import dev.wirecord.testing.RoundTrip;
import net.example.shipping.Order;
import org.junit.jupiter.api.Test;

class RoundTripTest {

    @Test
    void theCopyKeepsItsValues() {
        RoundTrip.check(Order.class);
    }
}
