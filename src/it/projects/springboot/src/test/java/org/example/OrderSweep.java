package org.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.wirecord.junit.FaultSweep;
import dev.wirecord.net.MockBroker;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

/** {@link FaultSweepTest} runs this sweep together with those of the planted bugs. */
@SpringBootTest
@Import(MockKafkaConfiguration.class)
class OrderSweep {

    @Autowired
    MockBroker kafka;

    @FaultSweep
    void anOrderIsInvoicedOnce() {
        kafka.topic("orders").produce("17", "two apples");

        assertThat(kafka.topic("invoices").await(1, Duration.ofSeconds(15))).hasSize(1);
    }
}
