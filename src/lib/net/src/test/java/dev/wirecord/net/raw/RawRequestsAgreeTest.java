package dev.wirecord.net.raw;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.net.MockBroker;
import dev.wirecord.oracle.broker.SharedBroker;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each {@link Scenario} against the mock and a real broker, in every version that the mock offers. Deliberate differences are
 * listed in {@link Responses} or marked in the scenario.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RawRequestsAgreeTest {

    /** The offered APIs without a scenario, with the reason. */
    private static final Map<ApiKeys, String> WITHOUT_SCENARIO = Map.of();

    private static final Map<ApiKeys, JsonNode> OFFERED = new EnumMap<>(ApiKeys.class);

    private static MockBroker mock;

    @BeforeAll
    static void start() throws Exception {
        mock = MockBroker.builder()
                .config("offsets.topic.num.partitions", "1")
                .config("transaction.state.log.num.partitions", "1")
                .config("share.coordinator.state.topic.num.partitions", "1")
                .start();
        try (Session session = new Session(mock.address(), "raw", api -> 0)) {
            session.send(ApiKeys.API_VERSIONS, "{}")
                    .path("api_keys")
                    .forEach(
                            api -> OFFERED.put(ApiKeys.forId(api.path("api_key").asInt()), api));
        }
        try (Session session =
                new Session(SharedBroker.get().bootstrapServers(), "raw", api -> api.latestVersion(false))) {
            // The broker creates its internal topics on demand.
            session.send(ApiKeys.FIND_COORDINATOR, "{key_type: 0, coordinator_keys: ['$n']}");
            session.send(ApiKeys.FIND_COORDINATOR, "{key_type: 1, coordinator_keys: ['$n']}");
            session.await(
                    ApiKeys.INIT_PRODUCER_ID,
                    "{transactional_id: '$n'}",
                    response -> response.path("error_code").asInt() == 0);
            session.await(
                    ApiKeys.OFFSET_FETCH,
                    "{groups: [{group_id: '$n'}]}",
                    response -> response.at("/groups/0/error_code").asInt() == 0);
        }
    }

    @AfterAll
    static void stop() {
        mock.close();
    }

    static Stream<Scenario> scenarios() {
        return Stream.of(
                        DataScenarios.ALL,
                        TransactionScenarios.ALL,
                        GroupScenarios.ALL,
                        ShareScenarios.ALL,
                        TopicScenarios.ALL,
                        AdminScenarios.ALL)
                .flatMap(List::stream);
    }

    @Test
    void everyOfferedApiHasAScenarioOrAReason() {
        Set<ApiKeys> uncovered = EnumSet.copyOf(OFFERED.keySet());
        scenarios().forEach(scenario -> scenario.apis().forEach(uncovered::remove));

        assertEquals(WITHOUT_SCENARIO.keySet(), uncovered);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void responsesAreEqualInEveryVersion(Scenario scenario) throws Exception {
        int runs = scenario.apis().stream()
                .mapToInt(api -> latest(api) - oldest(api) + 1)
                .max()
                .orElseThrow();
        Map<String, Set<Integer>> versionsByDifference = new LinkedHashMap<>();
        for (int run = 0; run < runs; run++) {
            List<Session.Step> expected = run(scenario, run, SharedBroker.get().bootstrapServers());
            List<Session.Step> actual = run(scenario, run, mock.address());
            assertEquals(expected.size(), actual.size());
            assertTrue(
                    expected.stream().map(Session.Step::api).toList().containsAll(scenario.apis()),
                    "an API was not sent");
            for (int index = 0; index < expected.size(); index++) {
                Session.Step step = expected.get(index);
                List<String> differences = Responses.differences(
                        step.api(), step.response(), actual.get(index).response());
                if (step.knownDifference() != null) {
                    assertFalse(differences.isEmpty(), "no longer a difference: " + step.knownDifference());
                } else if (!differences.isEmpty()) {
                    versionsByDifference
                            .computeIfAbsent(
                                    step.api().name + " " + step.request().replaceAll("\\s+", " ") + "\n    "
                                            + String.join("\n    ", differences).replace(name(scenario, run), "$n"),
                                    any -> new TreeSet<>())
                            .add(step.version());
                }
            }
        }
        assertTrue(
                versionsByDifference.isEmpty(),
                () -> versionsByDifference.entrySet().stream()
                        .map(difference -> "\nv" + difference.getValue() + " " + difference.getKey())
                        .collect(Collectors.joining()));
    }

    private static List<Session.Step> run(Scenario scenario, int run, String address) throws Exception {
        ToIntFunction<ApiKeys> versions =
                api -> scenario.apis().contains(api) ? Math.min(oldest(api) + run, latest(api)) : latest(api);
        try (Session session = new Session(address, name(scenario, run), versions)) {
            scenario.script().run(session);
            return session.steps();
        }
    }

    private static String name(Scenario scenario, int run) {
        return "raw-%s-%02d".formatted(scenario.name().replace(' ', '-'), run);
    }

    private static int oldest(ApiKeys api) {
        // Produce v0 to v2 are advertised for librdkafka, but not accepted.
        return Math.max(
                api.oldestVersion(),
                requireNonNull(OFFERED.get(api), api.name).path("min_version").asInt());
    }

    private static int latest(ApiKeys api) {
        return requireNonNull(OFFERED.get(api), api.name).path("max_version").asInt();
    }
}
