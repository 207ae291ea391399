package dev.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.Invoice;
import com.example.OrderEvent;
import dev.wirecord.net.MockBroker;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** Runs the migration's settings with topics whose names do not tell their class. */
class TopicsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Invoice INVOICE = new Invoice(new UUID(0, 17), "due 19.90");
    private static final String COMMON_CLASS =
            "--spring.kafka.properties.wirecord.value.class=" + OrderEvent.class.getName();
    private static final String HEADER = "--spring.kafka.properties.wirecord.value.type.header=true";

    private record Received(String topic, Object value) {}

    /** Rejects every invoice, and publishes it to the topic in the property {@code failures}. */
    @EnableAutoConfiguration
    static class Application {
        final List<Received> received = new CopyOnWriteArrayList<>();

        @Bean
        DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> template, Environment environment) {
            TopicPartition failures = new TopicPartition(environment.getRequiredProperty("failures"), -1);
            return new DefaultErrorHandler(
                    new DeadLetterPublishingRecoverer(template, (record, failure) -> failures), new FixedBackOff(0, 0));
        }

        @KafkaListener(
                topics = {"invoices", "prices", "${failures}"},
                groupId = "billing")
        void receive(ConsumerRecord<String, Object> record) {
            received.add(new Received(record.topic(), record.value()));
            if (record.topic().equals("invoices")) {
                throw new IllegalStateException("the payment failed");
            }
        }
    }

    private final MockBroker kafka = MockBroker.start();
    private ConfigurableApplicationContext context;

    @AfterEach
    void close() {
        if (context != null) {
            context.close();
        }
        kafka.close();
    }

    @Test
    void aSharedDeadLetterTopicTakesAnotherClass() {
        start("write", "orders-dlt");

        assertInvoiceReaches("orders-dlt");
    }

    @Test
    void aRetryTopicWithItsOwnNameTakesAnotherClassThanTheCommonOne() {
        start("write", "try-again", COMMON_CLASS);

        assertInvoiceReaches("try-again");
    }

    @Test
    void theTypeHeaderIdentifiesADeadLetterToo() {
        start("write", "orders-dlt", HEADER);

        assertInvoiceReaches("orders-dlt");
    }

    @Test
    void theTypeHeaderIdentifiesARetryToo() {
        start("write", "try-again", COMMON_CLASS, HEADER);

        assertInvoiceReaches("try-again");
    }

    @Test
    void aTopicStaysOnJsonBesideThoseThatMove() {
        start("some", "invoices-dlt");

        send("prices");

        await().atMost(TIMEOUT).until(() -> received().contains(new Received("prices", INVOICE)));
        assertThat(kafka.topic("prices").records().get(0).value()).startsWith("{\"id\"");
        assertInvoiceReaches("invoices-dlt");
        assertThat(kafka.topic("invoices").records().get(0).valueBytes()).startsWith(0, 1);
    }

    private void assertInvoiceReaches(String topic) {
        send("invoices");

        await().atMost(TIMEOUT).until(() -> received().contains(new Received(topic, INVOICE)));
        assertThat(received()).containsOnlyOnce(new Received("invoices", INVOICE));
    }

    private void start(String profile, String failures, String... arguments) {
        Stream.of("invoices", "prices", failures)
                .forEach(topic -> kafka.topic(topic).create(1));
        context = new SpringApplicationBuilder(Application.class)
                .profiles("read", "fallback", profile)
                .properties(
                        "spring.config.name=billing",
                        "spring.kafka.bootstrap-servers=" + kafka.address(),
                        "failures=" + failures)
                // These only make the test shorter and quieter.
                .properties(
                        "spring.kafka.consumer.fetch-max-wait=50ms",
                        "spring.kafka.listener.poll-timeout=100ms",
                        "spring.main.banner-mode=off",
                        "spring.main.log-startup-info=false",
                        "logging.level.org.apache.kafka=warn",
                        "logging.level.org.springframework.kafka.listener=off")
                .run(arguments);
    }

    @SuppressWarnings("unchecked") // Spring Boot's template takes any value.
    private void send(String topic) {
        context.getBean(KafkaTemplate.class).send(topic, "17", INVOICE).join();
    }

    private List<Received> received() {
        return List.copyOf(context.getBean(Application.class).received);
    }
}
