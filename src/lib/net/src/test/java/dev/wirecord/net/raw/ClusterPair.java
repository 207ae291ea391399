package dev.wirecord.net.raw;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.MockBrokerBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.oracle.broker.KafkaBroker;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A real cluster and a strict mock that get the same {@linkplain JsonCodec JSON requests}, and whose brokers stop and start
 * together. The mock applies a change at once and Kafka eventually, so a request is repeated until Kafka's response equals the
 * mock's.
 */
final class ClusterPair implements Closeable {

    /** The configs of both clusters with which members outlast all restarts, without heartbeats. */
    static final Map<String, String> SESSION_CONFIGS = Map.of(
            "group.consumer.session.timeout.ms", "900000",
            "group.consumer.max.session.timeout.ms", "900000",
            "group.share.session.timeout.ms", "900000",
            "group.share.max.session.timeout.ms", "900000");

    /** The fields that deliberately differ with several brokers, with the reason. */
    private static final Map<String, String> KNOWN_DIFFERENCES = Map.of(
            "controller_id", "Kafka reports a random running broker",
            "coordinator_epoch", "the mock's coordinators have no epochs");

    /** One of the two clusters. */
    private static final class Side {

        private final List<String> addresses;
        private final Map<Integer, JsonConnection> connections = new HashMap<>();
        private final Map<String, Uuid> topicIds = new HashMap<>();
        private final Map<String, String> variables = new HashMap<>();

        Side(List<String> addresses) {
            this.addresses = addresses;
        }

        ObjectNode send(int broker, ApiKeys api, int version, String request) throws IOException {
            String expanded = request;
            for (Map.Entry<String, String> variable : variables.entrySet()) {
                expanded = expanded.replace("$" + variable.getKey(), variable.getValue());
            }
            JsonConnection connection =
                    connections.computeIfAbsent(broker, any -> new JsonConnection(addresses.get(broker - 1)));
            connection.write(
                    api,
                    version,
                    JsonCodec.encode(
                            api,
                            version,
                            JsonCodec.parse(expanded),
                            topic -> topicIds.getOrDefault(topic, Uuid.ONE_UUID)));
            ObjectNode response = connection.read(api, version);
            for (JsonNode topic : response.findParents("topic_id")) {
                Uuid id = Uuid.fromString(topic.path("topic_id").asText());
                if (api == ApiKeys.CREATE_TOPICS && !id.equals(Uuid.ZERO_UUID)) {
                    topicIds.put(topic.path("name").asText(), id);
                }
                // Topic ids are random, so responses are matched by name.
                topicIds.forEach((name, known) -> {
                    if (known.equals(id)) {
                        ((ObjectNode) topic).put("name", name);
                    }
                });
            }
            for (String field : KNOWN_DIFFERENCES.keySet()) {
                response.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
            }
            return response;
        }

        /** Repeats a request until its response meets a condition, and returns that response. */
        ObjectNode await(int broker, ApiKeys api, int version, String request, Predicate<JsonNode> condition)
                throws Exception {
            AtomicReference<ObjectNode> last = new AtomicReference<>(JsonCodec.JSON.createObjectNode());
            try {
                Await.until("the expected response", () -> {
                    last.set(send(broker, api, version, request));
                    return condition.test(last.get());
                });
            } catch (AssertionError timeout) {
                // The caller's assertion on the last response says more than the timeout.
            }
            return Objects.requireNonNull(last.get());
        }

        void disconnect(int broker) throws IOException {
            JsonConnection connection = connections.remove(broker);
            if (connection != null) {
                connection.close();
            }
        }
    }

    private final List<KafkaBroker> brokers;
    private final MockBroker mockBroker;
    private final Side real;
    private final Side mock;
    private final Set<Integer> running = new TreeSet<>();
    private int markers;

    /** Starts a mock with as many brokers as the real cluster, whose ids must count from 1. */
    ClusterPair(List<KafkaBroker> brokers) {
        this.brokers = brokers;
        MockBrokerBuilder builder = MockBroker.builder()
                .brokers(brokers.size())
                .strict(true)
                .coordinatorOutages(true)
                .storeAcls(true)
                .config("offsets.commit.timeout.ms", "10");
        SESSION_CONFIGS.forEach(builder::config);
        mockBroker = builder.start();
        real = new Side(brokers.stream().map(KafkaBroker::bootstrapServers).toList());
        mock = new Side(List.of(mockBroker.address().split(",", -1)));
        for (int broker = 1; broker <= brokers.size(); broker++) {
            running.add(broker);
        }
    }

    /** Returns the ids of the running brokers. */
    List<Integer> running() {
        return List.copyOf(running);
    }

    /** Stops a broker with a controlled shutdown. */
    void stop(int broker) throws IOException {
        running.remove(broker);
        real.disconnect(broker);
        mock.disconnect(broker);
        brokers.get(broker - 1).stop();
        mockBroker.stopBroker(broker);
    }

    void start(int broker) {
        brokers.get(broker - 1).restart();
        mockBroker.startBroker(broker);
        running.add(broker);
    }

    /** Waits until each real broker has applied all changes of the controller. */
    void awaitMetadata() throws Exception {
        for (int broker : running) {
            try (Session session = new Session(real.addresses.get(broker - 1), "pair-" + markers++, api -> 0)) {
                session.awaitMetadata();
            }
        }
    }

    /** Compares the responses to a request without side effects, in its latest version. */
    void read(int broker, ApiKeys api, String request) throws Exception {
        read(broker, api, api.latestVersion(false), request);
    }

    /** Compares the responses to a request without side effects. */
    void read(int broker, ApiKeys api, int version, String request) throws Exception {
        compare(broker, api, version, request, response -> false);
    }

    /** Compares the responses to a request with side effects, in its latest version. */
    void write(int broker, ApiKeys api, String request) throws Exception {
        write(broker, api, api.latestVersion(false), request);
    }

    /** Compares the responses to a request with side effects, which is repeated only after an error. */
    void write(int broker, ApiKeys api, int version, String request) throws Exception {
        compare(broker, api, version, request, ClusterPair::isSuccess);
    }

    /** Compares the responses to a request that cannot be repeated even after an error, such as one in a share session. */
    void writeOnce(int broker, ApiKeys api, String request) throws Exception {
        compare(broker, api, api.latestVersion(false), request, response -> true);
    }

    private void compare(int broker, ApiKeys api, int version, String request, Predicate<JsonNode> isFinal)
            throws Exception {
        ObjectNode ofMock = mock.send(broker, api, version, request);
        assertFalse(ofMock.has("connection"), () -> "the mock closed the connection after " + api.name + " " + request);
        List<String> differences = new ArrayList<>();
        ObjectNode ofKafka = real.await(broker, api, version, request, response -> {
            differences.clear();
            differences.addAll(Responses.differences(api, response, ofMock));
            return differences.isEmpty() || isFinal.test(response);
        });
        assertEquals(
                List.of(),
                differences,
                () -> "%s v%d to broker %d of %s: %s%nKafka: %s%nmock: %s%n"
                        .formatted(api.name, version, broker, running, request, ofKafka, ofMock));
    }

    private static boolean isSuccess(JsonNode response) {
        return response.findValues("error_code").stream().allMatch(code -> code.asInt() == 0);
    }

    /** Repeats a request in each cluster until a field is not empty and there is no error, and stores the field in a variable. */
    void capture(String variable, int broker, ApiKeys api, String request, String field) throws Exception {
        Predicate<JsonNode> isReady =
                response -> isSuccess(response) && !response.at(field).asText().isEmpty();
        for (Side side : List.of(real, mock)) {
            ObjectNode response = side.await(broker, api, api.latestVersion(false), request, isReady);
            assertTrue(isReady.test(response), response::toString);
            side.variables.put(variable, response.at(field).asText());
        }
    }

    /** Computes a variable from another, in each cluster. */
    void derive(String variable, String source, UnaryOperator<String> function) {
        for (Side side : List.of(real, mock)) {
            side.variables.put(variable, function.apply(Objects.requireNonNull(side.variables.get(source))));
        }
    }

    @Override
    public void close() throws IOException {
        for (int broker : running) {
            real.disconnect(broker);
            mock.disconnect(broker);
        }
        mockBroker.close();
    }
}
