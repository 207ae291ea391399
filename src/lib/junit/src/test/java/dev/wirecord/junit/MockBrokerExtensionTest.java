package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.junit.Sweep.Status;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

class MockBrokerExtensionTest {

    @ExtendWith(MockBrokerExtension.class)
    static class Lifecycle {

        static final List<KafkaConnection> CONNECTIONS = new ArrayList<>();

        @SuppressWarnings("NullAway.Init") // set before each test
        private MockBroker first;

        @AutoClose
        final AutoCloseable client = () -> Clients.listGroups(first);

        @BeforeEach
        void setUp(MockBroker kafka) {
            first = kafka;
            kafka.topic("orders").add("17");
        }

        @RepeatedTest(2)
        void test(MockBroker kafka) {
            assertSame(first, kafka);
            assertEquals(List.of("17"), Clients.values(kafka, "orders"));
            assertEquals(3, kafka.address().split(",", -1).length);
            CONNECTIONS.add(Clients.connect(kafka));
        }

        @AfterEach
        void tearDown(MockBroker kafka) {
            assertSame(first, kafka);
        }
    }

    @Test
    void eachTestHasOneNewMockThatOutlivesItsFieldsAndIsThenClosed() {
        Lifecycle.CONNECTIONS.clear();
        Sweep sweep = Sweep.of(Lifecycle.class);

        assertEquals(2, sweep.with(Status.SUCCESSFUL).size(), sweep::toString);
        for (KafkaConnection connection : Lifecycle.CONNECTIONS) {
            try (connection) {
                assertThrows(
                        ExecutionException.class,
                        () -> connection
                                .send(new ListGroupsRequestBuilder().build())
                                .get(30, TimeUnit.SECONDS));
            }
        }
    }

    static class Configured {

        @RegisterExtension
        static final MockBrokerExtension OUTER =
                new MockBrokerExtension(builder -> builder.brokers(1).partitions(5));

        @Nested
        class Inner {
            @RegisterExtension
            final MockBrokerExtension inner = new MockBrokerExtension(builder -> builder.brokers(2));

            @QuickSweep
            void test(MockBroker kafka) {
                assertEquals(2, kafka.address().split(",", -1).length);
                kafka.topic("orders").add(4, "17", "in the fifth partition");
                Clients.listGroups(kafka);
            }
        }
    }

    static class ConfiguredInInstanceField {

        @RegisterExtension
        final MockBrokerExtension mock = new MockBrokerExtension(builder -> builder.brokers(1));

        @QuickSweep
        void test(MockBroker kafka) {
            assertEquals(1, kafka.address().split(",", -1).length);
            Clients.listGroups(kafka);
        }
    }

    @Test
    void registeredExtensionsConfigureEveryRunOfASweep() {
        for (Class<?> test : List.of(Configured.class, ConfiguredInInstanceField.class)) {
            Sweep sweep = Sweep.of(test);
            assertEquals(
                    List.of("warm-up run", "clean run", "ListGroups #1: lost response"),
                    sweep.names(Status.SUCCESSFUL),
                    sweep::toString);
        }
    }

    @ExtendWith(MockBrokerExtension.class)
    static class InBeforeAll {

        @BeforeAll
        static void setUp(MockBroker kafka) {}

        @Test
        void test() {}
    }

    @Test
    void aMockOutsideATestIsRejected() {
        String message = Sweep.of(InBeforeAll.class).containerFailures().get(0);
        assertTrue(
                message.startsWith("Cannot inject a MockBroker into setUp, because each test gets its own"), message);
    }
}
