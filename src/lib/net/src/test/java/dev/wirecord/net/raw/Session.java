package dev.wirecord.net.raw;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.net.clients.Await;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One run of a {@link Scenario} against one cluster. Requests are {@linkplain JsonCodec JSON} with variables: {@code $n} is a name
 * that is unique to the run, for topics, groups and transactional ids.
 */
final class Session implements Closeable {

    /** A request, before its variables are replaced, with its response. */
    record Step(
            ApiKeys api,
            int version,
            String request,
            ObjectNode response,
            @Nullable String knownDifference) {}

    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final Uuid UNKNOWN_TOPIC = new Uuid(17, 17);

    /** Errors that only mean that the broker is still busy. */
    private static final Pattern BUSY = Pattern.compile("error_code\":(%d|%d|%d)\\b"
            .formatted(
                    Errors.COORDINATOR_LOAD_IN_PROGRESS.code(),
                    Errors.COORDINATOR_NOT_AVAILABLE.code(),
                    Errors.CONCURRENT_TRANSACTIONS.code()));

    /** Kafka verifies concurrent transactional writes in one batch, and picks all their error codes for the version of the first. */
    private static final Object VERIFICATION = new Object();

    private final String address;
    private final String name;
    private final ToIntFunction<ApiKeys> versions;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final JsonConnection connection;
    private int markers;

    Session(String address, String name, ToIntFunction<ApiKeys> versions) {
        this.address = address;
        this.connection = new JsonConnection(address);
        this.name = name;
        this.versions = versions;
        variables.put("n", name);
        variables.put("unknownId", UNKNOWN_TOPIC.toString());
    }

    List<Step> steps() {
        return steps;
    }

    int version(ApiKeys api) {
        return versions.applyAsInt(api);
    }

    /** Defines a variable for later requests. */
    void set(String variable, Object value) {
        variables.put(variable, value instanceof JsonNode json ? json.asText() : value.toString());
    }

    String get(String variable) {
        return Objects.requireNonNull(variables.get(variable), variable);
    }

    /** Sends a request whose response is compared. */
    ObjectNode send(ApiKeys api, String request) throws Exception {
        ObjectNode response = await(api, version(api), request, any -> true);
        steps.add(new Step(api, version(api), request, response, null));
        return response;
    }

    /** Sends a request to which the mock responds differently, for the given reason. The test fails if it does not. */
    void sendWithKnownDifference(ApiKeys api, String request, String reason) throws Exception {
        steps.add(new Step(api, version(api), request, await(api, version(api), request, any -> true), reason));
    }

    /** Sends a request on a second connection, runs a script that lets it complete, and compares its response. */
    ObjectNode sendWhile(ApiKeys api, String request, Scenario.Script script) throws Exception {
        try (JsonConnection second = new JsonConnection(address)) {
            write(second, api, version(api), request);
            script.run(this);
            ObjectNode response = second.read(api, version(api));
            steps.add(new Step(api, version(api), request, response, null));
            return response;
        }
    }

    /** Sends a request whose response is compared, except for the elements of a list that belong to other tests. */
    void sendAndFilter(ApiKeys api, String request, String list) throws Exception {
        removeIf(send(api, request).path(list), element -> !element.toString().contains(name));
    }

    /** Excludes elements of a list in a response from the comparison. */
    static void removeIf(JsonNode list, Predicate<JsonNode> condition) {
        for (Iterator<JsonNode> elements = list.iterator(); elements.hasNext(); ) {
            if (condition.test(elements.next())) {
                elements.remove();
            }
        }
    }

    /** Repeats a request in its latest version until the response meets a condition. The response is not compared. */
    ObjectNode await(ApiKeys api, String request, Predicate<JsonNode> condition) throws Exception {
        return await(api, api.latestVersion(false), request, condition);
    }

    private ObjectNode await(ApiKeys api, int version, String request, Predicate<JsonNode> condition) throws Exception {
        List<ObjectNode> last = new ArrayList<>();
        try {
            Await.until("the expected response", () -> {
                last.clear();
                last.add(exchange(api, version, request));
                return !BUSY.matcher(last.get(0).toString()).find() && condition.test(last.get(0));
            });
        } catch (AssertionError | SocketTimeoutException e) {
            throw new AssertionError(
                    api + " v" + version + " " + request + " failed at " + address + " after " + last, e);
        }
        return last.get(0);
    }

    /** Creates the topic {@code $n}, with its id in {@code $id}. */
    void createTopic(int partitions) throws Exception {
        set("id", createTopic("$n", partitions, ""));
    }

    /** Creates a topic, waits until all partitions have a leader, and returns its id. */
    Uuid createTopic(String topic, int partitions, String configs) throws Exception {
        JsonNode created = await(
                        ApiKeys.CREATE_TOPICS,
                        "{topics: [{name: '%s', num_partitions: %d, replication_factor: 1, configs: [%s]}]}"
                                .formatted(topic, partitions, configs),
                        any -> true)
                .at("/topics/0");
        assertEquals(0, created.path("error_code").asInt(), created::toString);
        for (int partition = 0; partition < partitions; partition++) {
            await(
                    ApiKeys.LIST_OFFSETS,
                    "{topics: [{name: '%s', partitions: [{partition_index: %d, timestamp: -1}]}]}"
                            .formatted(topic, partition),
                    response -> response.at("/topics/0/partitions/0/error_code").asInt() == 0);
        }
        Uuid id = Uuid.fromString(created.path("topic_id").asText());
        topicIds.put(expand(topic), id);
        return id;
    }

    /** Waits until the broker has applied all changes of the controller, as {@link Await#changes} does. */
    void awaitMetadata() throws Exception {
        String resource = "resource_type: 32, resource_name: 'marker-$n'";
        for (int change = 0; change < 2; change++) {
            String value = Integer.toString(45_001 + markers++);
            await(
                    ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                    "{resources: [{%s, configs: [{name: 'consumer.session.timeout.ms', value: '%s'}]}]}"
                            .formatted(resource, value),
                    any -> true);
            await(
                    ApiKeys.DESCRIBE_CONFIGS,
                    "{resources: [{%s, configuration_keys: ['consumer.session.timeout.ms']}]}".formatted(resource),
                    response ->
                            response.at("/results/0/configs/0/value").asText().equals(value));
        }
    }

    private String expand(String text) {
        return VARIABLE.matcher(text).replaceAll(variable -> Matcher.quoteReplacement(get(variable.group(1))));
    }

    private ObjectNode exchange(ApiKeys api, int version, String request) throws IOException {
        boolean isVerified =
                api == ApiKeys.TXN_OFFSET_COMMIT || (api == ApiKeys.PRODUCE && request.contains("transactional_id"));
        synchronized (isVerified ? VERIFICATION : this) {
            write(connection, api, version, request);
            return connection.read(api, version);
        }
    }

    private void write(JsonConnection target, ApiKeys api, int version, String request) throws IOException {
        JsonNode json = JsonCodec.parse(expand(request));
        target.write(
                api,
                version,
                JsonCodec.encode(api, version, json, topic -> topicIds.getOrDefault(topic, UNKNOWN_TOPIC)));
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
