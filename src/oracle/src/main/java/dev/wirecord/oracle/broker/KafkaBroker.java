package dev.wirecord.oracle.broker;

import dev.wirecord.support.TagGuard;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * A real Apache Kafka broker in a process of its own, so that a test can hold Wirecord's bytes against the software
 * that has to understand them.
 *
 * <pre>{@code
 * try (KafkaBroker broker = KafkaBroker.start();
 *         Socket socket = new Socket(broker.host(), broker.port())) {
 *     ...
 * }
 * }</pre>
 *
 * <p>The node is broker and controller at once, and others can {@linkplain #join join} it. It listens on free ports of the loopback interface only, speaks
 * plaintext, keeps everything in a temporary folder and starts empty. Starting takes a few seconds, so the methods of a
 * test class should share one. A broker does not outlive the JVM that started it, not even one that is killed.
 */
public final class KafkaBroker implements AutoCloseable {

    /** How long a login with SASL holds, little enough for a test to see what comes then. */
    public static final Duration SESSION = Duration.ofSeconds(2);

    private static final String HOST = "127.0.0.1";
    private static final String LISTENERS = "listeners";
    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** What Kafka logs about a port that somebody else has. */
    private static final String BIND_FAILURE = "failed to bind to";

    private final Node node;
    private final Ports ports;
    private final Path folder;
    private final Path configuration;
    private final Path log;
    private final Thread shutdownHook = new Thread(this::discard, "kafka-broker-cleanup");

    /** The broker's process; null until it is started. */
    private volatile ChildJvm child;

    private KafkaBroker(Node node, Ports ports) throws IOException {
        this.node = node;
        this.ports = ports;
        this.folder = Files.createTempDirectory("kafka-broker-");
        this.configuration = folder.resolve("server.properties");
        this.log = folder.resolve("kafka.log");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /**
     * Starts a broker and waits until it answers requests.
     *
     * @throws IllegalStateException if Kafka ends or stays silent instead; the message shows the end of its log
     */
    public static KafkaBroker start() {
        return start(Ports::free);
    }

    /**
     * Starts a broker with more configs, whose values need no escaping. Listeners and advertised listeners are added to
     * the plaintext one.
     */
    public static KafkaBroker start(Map<String, String> settings) {
        return start(new Node(1, Uuid.randomUuid().toString(), 0, settings), Ports::free);
    }

    /**
     * Starts another broker of the same cluster, whose only controller remains the first one.
     *
     * @param id its node id; the first broker has 1
     */
    public KafkaBroker join(int id) {
        return join(id, Map.of());
    }

    /** Starts another broker like {@link #join(int)}, with more configs. */
    public KafkaBroker join(int id, Map<String, String> settings) {
        return start(new Node(id, node.clusterId(), ports.controller(), settings), Ports::free);
    }

    /** Somebody may take a port between our choosing it and Kafka's binding it: bad luck once, a fault if it lasts. */
    static KafkaBroker start(Supplier<Ports> choice) {
        return start(new Node(1, Uuid.randomUuid().toString(), 0, Map.of()), choice);
    }

    /** Starts the broker of {@link SharedBroker}, which any test may use, because a JVM starts it only once. */
    static KafkaBroker startShared(Map<String, String> settings) {
        return startWithRetry(new Node(1, Uuid.randomUuid().toString(), 0, settings), Ports::free);
    }

    private static KafkaBroker start(Node node, Supplier<Ports> choice) {
        TagGuard.requireSlow("its own broker");
        return startWithRetry(node, choice);
    }

    private static KafkaBroker startWithRetry(Node node, Supplier<Ports> choice) {
        try {
            return startOn(node, choice.get());
        } catch (PortTakenException lostRace) {
            return startOn(node, choice.get());
        }
    }

    private static KafkaBroker startOn(Node node, Ports ports) {
        try {
            KafkaBroker broker = new KafkaBroker(node, ports);
            try {
                broker.writeServerProperties();
                broker.runUntilItAnswers();
            } catch (Throwable failure) {
                broker.close();
                throw failure;
            }
            return broker;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while Kafka was starting.", e);
        }
    }

    /** The loopback address that the broker listens on and advertises. */
    public String host() {
        return HOST;
    }

    /** The port of the broker's listener; the controller's is of no use to a client. */
    public int port() {
        return ports.broker();
    }

    /** Host and port as Kafka's own clients want them in {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return HOST + ":" + port();
    }

    /** Host and port as sockets want them. */
    public InetSocketAddress address() {
        return new InetSocketAddress(HOST, port());
    }

    /** Ends the broker's process, and keeps its data and its port. */
    public void stop() {
        child.stop();
    }

    /** Starts the broker again after {@link #stop}, and waits until it answers. */
    public void restart() {
        try {
            runUntilItAnswers();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while Kafka was starting.", e);
        }
    }

    /** Kills the broker, waits until its process is gone and deletes its folder. A second call does nothing. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shuttingDown) {
            // The hook runs already, and to discard twice does no harm.
        }
        discard();
    }

    Path folder() {
        return folder;
    }

    ProcessHandle process() {
        return child.process().toHandle();
    }

    private void runUntilItAnswers() throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(configuration.toString(), "--cluster-id=" + node.clusterId()));
        if (node.isFirst()) {
            arguments.add("--standalone");
        }
        child = ChildJvm.start(log, BrokerMain.class.getName(), arguments.toArray(String[]::new));
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (!ApiVersionsProbe.answers(address())) {
            requireComingUp();
            if (System.nanoTime() > deadline) {
                throw failure("it did not answer within " + START_LIMIT.toSeconds() + " seconds");
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
    }

    private void requireComingUp() {
        // Asked before the log is read, because Kafka first logs why it ends and then ends.
        boolean ended = !child.process().isAlive();
        if (child.log().contains(BIND_FAILURE)) {
            throw new PortTakenException(describe("a port was taken, " + ports));
        }
        if (ended) {
            throw failure("it ended with status " + child.process().exitValue());
        }
    }

    private synchronized void discard() {
        ChildJvm running = child;
        if (running != null) {
            running.kill();
        }
        delete(folder);
    }

    static void delete(Path folder) {
        if (Files.notExists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                // Kafka makes its snapshots read-only, and Windows does not delete such files.
                file.toFile().setWritable(true);
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writeServerProperties() throws IOException {
        int controller = node.isFirst() ? ports.controller() : node.controllerPort();
        String roles = node.isFirst() ? "broker,controller" : "broker";
        String listeners = (node.isFirst() ? ",CONTROLLER://" + HOST + ":" + controller : "")
                + (node.settings().containsKey(LISTENERS)
                        ? "," + node.settings().get(LISTENERS)
                        : "");
        String defaults =
                """
                process.roles=%5$s
                node.id=%6$d
                listeners=PLAINTEXT://%1$s:%2$d%7$s
                controller.listener.names=CONTROLLER
                controller.quorum.bootstrap.servers=%1$s:%3$d

                # One node has nobody to replicate to.
                offsets.topic.replication.factor=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                share.coordinator.state.topic.replication.factor=1
                share.coordinator.state.topic.min.isr=1

                # A test has little data, and nobody joins its groups late.
                offsets.topic.num.partitions=1
                transaction.state.log.num.partitions=1
                share.coordinator.state.topic.num.partitions=1
                group.initial.rebalance.delay.ms=0
                connections.max.reauth.ms=%4$d
                num.network.threads=1
                num.io.threads=2
                # Allocated up front; the default is 128 MB.
                log.cleaner.dedupe.buffer.size=2097152
                """.formatted(HOST, ports.broker(), controller, SESSION.toMillis(), roles, node.id(), listeners);
        Properties properties = new Properties();
        properties.load(new StringReader(defaults));
        properties.setProperty("log.dirs", folder.resolve("data").toString());
        node.settings().forEach((name, value) -> {
            if (!name.equals(LISTENERS)) {
                properties.setProperty(name, own(name) + value);
            }
        });
        // Kafka reads ISO 8859-1. Storing to a stream escapes the other characters of a path, and its backslashes.
        try (OutputStream file = Files.newOutputStream(configuration)) {
            properties.store(file, null);
        }
    }

    private String own(String setting) {
        return setting.equals("advertised." + LISTENERS) ? "PLAINTEXT://" + HOST + ":" + ports.broker() + "," : "";
    }

    private IllegalStateException failure(String reason) {
        return new IllegalStateException(describe(reason));
    }

    private String describe(String reason) {
        return "Kafka did not start: " + reason + ". The end of its log:\n" + child.logTail();
    }

    /** Who a node is; the first one is its own controller. */
    private record Node(int id, String clusterId, int controllerPort, Map<String, String> settings) {

        boolean isFirst() {
            return controllerPort == 0;
        }
    }

    /** The two ports of a node. */
    record Ports(int broker, int controller) {

        static Ports free() {
            int broker = FreePort.choose();
            int controller = FreePort.choose();
            return broker == controller ? free() : new Ports(broker, controller);
        }
    }

    private static final class PortTakenException extends IllegalStateException {

        private static final long serialVersionUID = 1L;

        PortTakenException(String message) {
            super(message);
        }
    }
}
