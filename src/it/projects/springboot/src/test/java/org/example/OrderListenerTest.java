package org.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.MockRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootTest
@Import(MockKafkaConfiguration.class)
class OrderListenerTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Autowired
    MockBroker kafka;

    @AfterEach
    void clear() {
        kafka.clear();
    }

    @Test
    void anOrderIsInvoiced() {
        kafka.topic("orders").produce("17", "two apples");

        assertThat(kafka.topic("invoices").await(1, TIMEOUT))
                .extracting(MockRecord::value)
                .containsExactly("invoice for two apples");
    }

    @RepeatedTest(3)
    void ordersOnAllPartitionsAreInvoicedOnce() {
        List<String> keys = List.of("1", "2", "3", "4", "5", "6");
        keys.forEach(key -> kafka.topic("orders").produce(key, "tea"));

        awaitCommits();

        assertThat(kafka.topic("orders").records())
                .extracting(MockRecord::partition)
                .contains(0, 1, 2);
        assertThat(kafka.topic("invoices").records())
                .extracting(MockRecord::key)
                .containsExactlyInAnyOrderElementsOf(keys);
    }

    @Test
    void seededAndSentRecordsOfOneKeyKeepTheirOrder(@Autowired KafkaTemplate<String, String> template) {
        kafka.topic("orders").produce("a", "tea");
        template.send("orders", "a", null).join();

        assertThat(kafka.topic("invoices").await(2, TIMEOUT))
                .extracting(MockRecord::value)
                .containsExactly("invoice for tea", null);
        assertThat(kafka.topic("orders").records())
                .extracting(MockRecord::partition)
                .containsExactly(1, 1);
    }

    @Test
    void anInvalidOrderGoesToTheDeadLetterTopic() {
        kafka.topic("orders").produce("18", "");

        assertThat(kafka.topic("orders-dlt").await(1, TIMEOUT))
                .extracting(MockRecord::key)
                .containsExactly("18");
        assertThat(kafka.topic("invoices").records()).isEmpty();
    }

    @Test
    void anOrderThatCannotBeInvoicedGoesToTheDeadLetterTopic() {
        kafka.on(ProduceRequest.class).forTopic("invoices").fail(KafkaError.INVALID_RECORD);
        kafka.topic("orders").produce("19", "tea");

        assertThat(kafka.topic("orders-dlt").await(1, TIMEOUT))
                .extracting(MockRecord::value)
                .containsExactly("tea");
        kafka.verify();
    }

    @Test
    void anInvoiceIsWrittenOnceAfterATimeout() {
        kafka.on(ProduceRequest.class).forTopic("invoices").onCall(1).failAfterHandling(KafkaError.REQUEST_TIMED_OUT);
        kafka.topic("orders").produce("20", "tea");

        awaitCommits();

        assertThat(kafka.topic("invoices").records()).hasSize(1);
        kafka.verify();
    }

    @Test
    void theListenerOutlastsAnOutage() {
        kafka.on(FetchRequest.class)
                .forTopic("orders")
                .during(Duration.ofMillis(300))
                .fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
        kafka.verify(TIMEOUT);
        kafka.topic("orders").produce("21", "tea");

        assertThat(kafka.topic("invoices").await(1, TIMEOUT))
                .extracting(MockRecord::key)
                .containsExactly("21");
    }

    private void awaitCommits() {
        for (MockRecord order : kafka.topic("orders").records()) {
            kafka.group("shop").awaitCommitted("orders", order.partition(), order.offset() + 1, TIMEOUT);
        }
    }
}
