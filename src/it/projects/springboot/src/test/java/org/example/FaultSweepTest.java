package org.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.wirecord.junit.FaultSweep;
import dev.wirecord.junit.MockBrokerExtension;
import dev.wirecord.net.MockBroker;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
import org.junit.platform.testkit.engine.Events;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.test.context.TestPropertySource;

/** The sweep finds two planted bugs with the producer's default timeouts, and accepts the application without them. */
class FaultSweepTest {

    private static Events runs;

    @TestPropertySource(properties = "spring.kafka.producer.properties.enable.idempotence=false")
    static class NotIdempotent extends OrderSweep {}

    @TestPropertySource(properties = "spring.main.allow-bean-definition-overriding=true")
    @Import(IgnoredFuture.Listeners.class)
    static class IgnoredFuture extends OrderSweep {

        static class Listeners {
            @Bean
            OrderListener orderListener(KafkaTemplate<String, String> template) {
                return new OrderListener(template) {
                    @Override
                    void send(String key, String invoice) {
                        template.send("invoices", key, invoice);
                    }
                };
            }
        }
    }

    @SpringBootTest
    @Import(MockKafkaConfiguration.class)
    static class Parameters {

        @FaultSweep(strict = false, maxRuns = 1)
        void autowired(@Autowired MockBroker kafka) {
            kafka.topic("orders").produce("17", "two apples");
            kafka.topic("invoices").await(1, Duration.ofSeconds(30));
        }

        @FaultSweep(strict = false)
        void plain(MockBroker unusedByTheApplication) {
            unusedByTheApplication.topic("invoices").await(1, Duration.ZERO);
        }
    }

    /** A sweep with one run injects the first fault of the first Produce request that can get one. */
    @SpringBootTest
    @Import(MockKafkaConfiguration.class)
    static class Templates {

        @Autowired
        MockBroker kafka;

        @Autowired
        KafkaTemplate<String, String> shared;

        @Autowired
        ProducerFactory<String, String> factory;

        @FaultSweep(maxRuns = 1, quietMillis = 100)
        void own() {
            var own = new DefaultKafkaProducerFactory<String, String>(factory.getConfigurationProperties());
            try {
                order(new KafkaTemplate<>(own));
            } finally {
                own.destroy();
            }
        }

        @FaultSweep(maxRuns = 1, quietMillis = 100)
        void context() {
            order(shared);
        }

        private void order(KafkaTemplate<String, String> template) {
            assertThat(template.send("orders", "17", "two apples")).succeedsWithin(Duration.ofSeconds(30));
            kafka.topic("invoices").await(1, Duration.ofSeconds(30));
        }
    }

    /** An outage exhausts the retries of the context's producer, which then skips the sequence number of its batch. */
    @SpringBootTest(properties = "spring.kafka.producer.retries=1")
    @Import(MockKafkaConfiguration.class)
    static class OneRetry {

        @Autowired
        MockBroker kafka;

        @Autowired
        KafkaTemplate<String, String> template;

        @FaultSweep(strict = false, outageMillis = 30_000, quietMillis = 100)
        void aSendSurvivesOneError(TestInfo run) {
            Throwable failure =
                    catchThrowable(() -> template.send("audit", "17").join());

            if (!run.getDisplayName().contains("outage")) {
                assertThat(failure).isNull();
            }
        }
    }

    @BeforeAll
    static void sweep() {
        // Each class has its own context and mock, and a sweep mostly waits.
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.mode.classes.default", "concurrent")
                .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "4")
                .selectors(
                        selectClass(OrderSweep.class),
                        selectClass(NotIdempotent.class),
                        selectClass(OneRetry.class),
                        selectClass(IgnoredFuture.class))
                .execute();
        assertThat(results.containerEvents().failed().list()).isEmpty();
        runs = results.testEvents();
    }

    @Test
    void theCorrectApplicationPassesEveryRun() {
        assertThat(failures(OrderSweep.class)).isEmpty();
        assertThat(of(OrderSweep.class, runs.succeeded()).map(FaultSweepTest::name))
                .contains(
                        "clean run",
                        "Produce #1: fatal error (TOPIC_AUTHORIZATION_FAILED)",
                        "Produce #1: fatal error after handling (UNKNOWN_SERVER_ERROR)",
                        "Produce #1: lost response",
                        "Produce #1: outage of responses",
                        "OffsetCommit #1: fenced member",
                        "Fetch (first delivery) #1: rolling deployment",
                        "Fetch #1: outage (NOT_LEADER_OR_FOLLOWER)");
    }

    @Test
    void aSendThatFailedInOneRunDoesNotFailTheNext() {
        assertThat(failures(OneRetry.class)).isEmpty();
        assertThat(of(OneRetry.class, runs.succeeded()).map(FaultSweepTest::name))
                .containsSubsequence(
                        "Produce #1: outage (NOT_ENOUGH_REPLICAS)",
                        "Produce #1: retriable error (NOT_ENOUGH_REPLICAS)");
    }

    @Test
    void theIgnoredFutureLosesAnInvoice() {
        assertThat(failures(IgnoredFuture.class))
                .singleElement(STRING)
                .startsWith("Produce #1: fatal error (TOPIC_AUTHORIZATION_FAILED)")
                .contains("Expected 1 records in topic \"invoices\"", "but found 0");
    }

    @Test
    void theProducerWithoutIdempotenceDuplicatesAnInvoice() {
        assertThat(failures(NotIdempotent.class))
                .allMatch(message -> message.startsWith("Produce #1: ") && message.contains("Expected size: 1 but was"))
                .map(message -> message.lines().findFirst().orElseThrow())
                .containsExactlyInAnyOrder(
                        "Produce #1: lost response",
                        "Produce #1: outage of responses",
                        "Produce #1: retriable error after handling (NOT_ENOUGH_REPLICAS_AFTER_APPEND)");
    }

    @Test
    void anAutowiredParameterIsSweptAndAPlainOneIsExplained() {
        Events events = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(Parameters.class))
                .execute()
                .testEvents();

        assertThat(events.succeeded().map(FaultSweepTest::name))
                .containsExactly("warm-up run", "clean run", "Produce #1: lost response");
        assertThat(messages(events.failed().stream()))
                .singleElement(STRING)
                .contains("declare a field @Autowired MockBroker kafka, and remove the MockBroker parameters");
    }

    @Test
    void theTestsOwnTemplateGetsNoFaultsButTheContextsDoes() {
        Events events = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(Templates.class))
                .execute()
                .testEvents();

        assertThat(events.succeeded().count()).isEqualTo(5);
        assertThat(events.failed()
                        .map(run -> run.getTestDescriptor().getUniqueId().toString()))
                .singleElement(STRING)
                .contains("context()");
        assertThat(messages(events.failed().stream()))
                .singleElement(STRING)
                .contains("The fault hit a client that may be the test's own");
    }

    @Test
    @ExtendWith(MockBrokerExtension.class)
    @SuppressWarnings("deprecation") // Spring 7 prefers JSpecify, but existing tests have this annotation
    void aNullnessAnnotationDoesNotLeaveTheParameterToSpring(@org.springframework.lang.NonNull MockBroker kafka) {
        assertThat(kafka.address().split(",")).hasSize(3);
    }

    private static List<String> failures(Class<?> sweep) {
        return messages(of(sweep, runs.failed()));
    }

    private static List<String> messages(Stream<Event> failed) {
        return failed.map(run -> run.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow()
                        .getMessage())
                .toList();
    }

    private static Stream<Event> of(Class<?> sweep, Events events) {
        return events.stream()
                .filter(run -> run.getTestDescriptor().getUniqueId().toString().contains(sweep.getSimpleName() + "]"));
    }

    private static String name(Event run) {
        return run.getTestDescriptor().getDisplayName();
    }
}
