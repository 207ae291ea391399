package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.wirecord.oracle.broker.KafkaBroker;
import dev.wirecord.oracle.broker.SharedBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A real broker and a mock for the tests of a class. Programs have to see the same with both. */
final class BothClusters implements AfterAllCallback {

    /** What a user's program does, with what it saw in plain words. */
    interface Program {
        List<?> run(String bootstrapServers) throws Exception;
    }

    /** What an administrator does. */
    interface AdminProgram {
        void run(Admin admin, List<Object> seen) throws Exception;
    }

    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:\\d+");

    /** The tests' records are from 1970: half a minute after its start a broker would begin to delete them. */
    private static final Map<String, String> KEEPS_RECORDS = Map.of("log.initial.task.delay.ms", "3600000");

    private final KafkaBroker real;
    private final boolean ownsBroker;
    private final MockBroker mock = MockBroker.start();

    private BothClusters(KafkaBroker real, boolean ownsBroker) {
        this.real = real;
        this.ownsBroker = ownsBroker;
    }

    /** Compares with the {@link SharedBroker}, so names must differ from those of other test classes. */
    static BothClusters shared() {
        return new BothClusters(SharedBroker.get(), false);
    }

    /** Compares with a new broker, for tests of default configs and cluster-wide state. */
    static BothClusters dedicated() {
        return new BothClusters(KafkaBroker.start(KEEPS_RECORDS), true);
    }

    /** Waits until the broker's group coordinator is available. */
    BothClusters withCoordinator() {
        try {
            new VersionedCalls(real.bootstrapServers()).awaitCoordinator();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        return this;
    }

    /** Runs a program with the real broker, then with the mock. */
    void see(Program program) throws Exception {
        List<String> expected = lines(program.run(real.bootstrapServers()));
        // Programs record exceptions as results, and two client timeouts are no agreement.
        expected.forEach(line -> assertFalse(line.matches("(?s).*\\bTimeoutException.*"), line));
        assertIterableEquals(expected, lines(program.run(mock.address())));
    }

    /** Runs a program with Kafka's admin client. */
    void ask(AdminProgram program) throws Exception {
        see(servers -> {
            List<Object> seen = new ArrayList<>();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                program.run(admin, seen);
            }
            return seen;
        });
    }

    /** What came of a call: its result, or the name of its error. */
    static String outcome(KafkaFuture<?> call) throws InterruptedException {
        try {
            return ADDRESS.matcher(String.valueOf(call.get())).replaceAll("address");
        } catch (ExecutionException e) {
            return (e.getCause() == null ? e : e.getCause()).getClass().getSimpleName();
        }
    }

    private static List<String> lines(List<?> seen) {
        return seen.stream().map(String::valueOf).toList();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        mock.close();
        if (ownsBroker) {
            real.close();
        }
    }
}
