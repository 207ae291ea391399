package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.net.clients.ClientVersions;
import dev.wirecord.net.clients.OldClientPrograms;
import dev.wirecord.net.clients.Programs;
import dev.wirecord.net.clients.SharePrograms;
import dev.wirecord.oracle.broker.KafkaBroker;
import dev.wirecord.oracle.broker.SharedBroker;
import java.net.URLClassLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's clients of 4.4, 3.9 and 2.3 see with the mock what they see with a broker. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ClientsWithMockTest {

    private static KafkaBroker broker;
    private static MockBroker mock;
    private static URLClassLoader oldest;

    @BeforeAll
    static void start() throws Exception {
        oldest = ClientVersions.oldestClients();
        broker = SharedBroker.get();
        mock = MockBroker.start();
    }

    @AfterAll
    static void stop() throws Exception {
        mock.close();
        oldest.close();
    }

    static Stream<String> programs() {
        return Stream.of("produce", "transactions", "classicGroup", "consumerGroup");
    }

    @ParameterizedTest
    @MethodSource("programs")
    void clientsOf44(String program) throws Exception {
        requireSame(Programs.class, program, "new-" + program);
    }

    @ParameterizedTest
    @MethodSource("programs")
    void clientsOf39(String program) throws Exception {
        try (URLClassLoader older = ClientVersions.olderClients()) {
            requireSame(older.loadClass(Programs.class.getName()), program, "old-" + program);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"produce", "transactions", "classicGroup"})
    void clientsOf23(String program) throws Exception {
        requireSame(oldest.loadClass(Programs.class.getName()), program, "oldest-" + program);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rejectedRecords",
                "offsets",
                "fencing",
                "transactionTimeout",
                "transactionalOffsets",
                "rebalance",
                "admin"
            })
    void edgeCasesWithClientsOf23(String program) throws Exception {
        requireSame(oldest.loadClass(OldClientPrograms.class.getName()), program, "oldest-" + program);
    }

    @Test
    void theOldestClientsAreLoaded() throws Exception {
        assertEquals(
                "2.3.1",
                oldest.loadClass("org.apache.kafka.common.utils.AppInfoParser")
                        .getMethod("getVersion")
                        .invoke(null));
    }

    @Test
    void shareGroups() throws Exception {
        requireSame(SharePrograms.class, "shareGroup", "shared");
    }

    private static void requireSame(Class<?> programs, String program, String topic) throws Exception {
        assertEquals(
                ClientVersions.run(programs, program, broker.bootstrapServers(), topic),
                ClientVersions.run(programs, program, mock.address(), topic));
    }
}
