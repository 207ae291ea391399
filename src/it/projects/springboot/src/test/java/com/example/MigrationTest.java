package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.wirecord.net.MockBroker;
import dev.wirecord.net.MockRecord;
import dev.wirecord.type.OpenEnum;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Takes two instances through the steps of the guide's migration and back, one instance at a time. */
class MigrationTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final List<String> TOPICS = List.of("orders", "invoices", "orders-dlt");
    private static final int PARTITIONS = 2;
    private static final String ITEMS = "\"tea\",\"th\u00e9\"";

    private enum Step {
        JSON,
        READ_BOTH("read", "fallback"),
        DRY_RUN("read", "fallback", "dryrun"),
        WRITE_WIRECORD("read", "fallback", "write"),
        NO_FALLBACK("read", "write");

        final List<String> profiles;

        Step(String... profiles) {
            this.profiles = List.of(profiles);
        }
    }

    private final MockBroker kafka = MockBroker.start();
    private final List<Instance> running = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> expected = new HashSet<>();
    private final Set<String> read = new HashSet<>();
    private ClassLoader jsonRelease;
    private int lastId;

    @BeforeEach
    void createTopics(@TempDir Path directory) throws Exception {
        jsonRelease = JsonRelease.compile(directory);
        TOPICS.forEach(topic -> kafka.topic(topic).create(PARTITIONS));
    }

    @AfterEach
    void close() {
        running.forEach(Instance::close);
        kafka.close();
    }

    @Test
    void nothingIsLostOrChanged() throws Exception {
        start(Step.JSON);
        start(Step.READ_BOTH);
        exchange();
        replaceOldest(Step.DRY_RUN);
        replaceOldest(Step.WRITE_WIRECORD);
        exchange();
        replaceOldest(Step.WRITE_WIRECORD);
        replaceOldest(Step.NO_FALLBACK);
        exchange();

        // The way back.
        replaceOldest(Step.WRITE_WIRECORD);
        replaceOldest(Step.READ_BOTH);
        exchange();
        replaceOldest(Step.READ_BOTH);
        replaceOldest(Step.JSON);
        exchange();

        assertThat(read).isEqualTo(expected);
    }

    @Test
    void aReaderGetsBothFormatsFromTheStartAndKeepsAnUnreadableValue() throws Exception {
        Instance old = start(Step.JSON);
        old.stopListeners();
        postOrders(old, 0);
        byte[] newer = {0, 2, 1, 0};
        kafka.topic("orders").produce("newer".getBytes(UTF_8), newer);

        Instance upgraded = start(Step.WRITE_WIRECORD);
        // Spring Boot's mapper finds the Jackson module, which REST endpoints need after step 5.
        assertThat(upgraded.context().getBean(JsonMapper.class).writeValueAsString(OpenEnum.of(OrderEvent.Status.PAID)))
                .isEqualTo("\"PAID\"");
        postOrders(upgraded, 0);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(new HashSet<>(upgraded.log())).isEqualTo(expected));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(kafka.topic("orders-dlt").records())
                        .filteredOn(record -> "newer".equals(record.key()))
                        .extracting(record -> record.record().value())
                        .containsExactly(ByteBuffer.wrap(newer)));
    }

    private Instance start(Step step) throws Exception {
        ClassLoader release = step == Step.JSON ? jsonRelease : getClass().getClassLoader();
        Instance instance = Instance.start(release, kafka.address(), step.profiles.toArray(String[]::new));
        running.add(instance);
        steps.add(step);
        return instance;
    }

    private void replaceOldest(Step step) throws Exception {
        running.remove(0).close();
        steps.remove(0);
        start(step);
    }

    /** Makes each instance read what each has written, and checks the format that each writes. */
    private void exchange() {
        await().atMost(TIMEOUT)
                .until(() -> running.stream().allMatch(instance -> instance.assignedPartitions() == TOPICS.size()));
        for (int writer = 0; writer < running.size(); writer++) {
            List<Integer> before =
                    running.stream().map(each -> each.log().size()).toList();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                String key = postOrders(running.get(writer), partition);
                assertThat(firstValue(key))
                        .startsWith(steps.get(writer).profiles.contains("write") ? "\0\1" : order(key, ITEMS));
            }
            await().atMost(TIMEOUT).untilAsserted(() -> {
                running.forEach(instance -> read.addAll(instance.log()));
                assertThat(read).isEqualTo(expected);
            });
            for (int reader = 0; reader < running.size(); reader++) {
                assertThat(running.get(reader).log()).hasSizeGreaterThan(before.get(reader));
            }
        }
    }

    /** Posts a valid order, its cancellation and an invalid order to one partition, and returns the first key. */
    private String postOrders(Instance instance, int partition) {
        String id = nextId(partition);
        String placed = order(id, ITEMS);
        String cancelled = "{\"id\":\"%s\",\"reason\":null}".formatted(id);
        String invalid = order(nextId(partition), "");
        instance.post("/place", placed);
        instance.post("/cancel", cancelled);
        instance.post("/place", invalid);
        expected.addAll(List.of(
                "orders Placed " + placed,
                "orders Cancelled " + cancelled,
                "orders-dlt Placed " + invalid,
                "invoices Invoice {\"id\":\"%s\",\"text\":\"due 19.90\"}".formatted(id),
                "invoices Invoice {\"id\":\"%s\",\"text\":null}".formatted(id)));
        return id;
    }

    private static String order(String id, String items) {
        return """
                {"id":"%s","status":"PAID","items":[%s],"total":19.90,"at":"2024-01-31T10:15:30.123456789Z"}\
                """.formatted(id, items);
    }

    private String nextId(int partition) {
        return Stream.generate(() -> new UUID(0, ++lastId).toString())
                .filter(id -> Utils.toPositive(Utils.murmur2(id.getBytes(UTF_8))) % PARTITIONS == partition)
                .findFirst()
                .orElseThrow();
    }

    private String firstValue(String key) {
        return kafka.topic("orders").records().stream()
                .filter(record -> key.equals(record.key()))
                .map(MockRecord::value)
                .findFirst()
                .orElseThrow();
    }
}
