package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;

/** The configs and sampling of a dry run, and its effect on a send. */
class DryRunSerializerTest {

    @KafkaEvent(byName = false)
    record Visit(String page) {}

    private static final Visit VISIT = new Visit("home");
    private static final Map<String, Object> CONFIGS = Map.of(
            "wirecord.value.topics",
            "visits:" + Visit.class.getName(),
            "wirecord.value.dry.run.serializer",
            JacksonJsonSerializer.class.getName(),
            "wirecord.value.dry.run.sample.interval",
            "3",
            "spring.json.type.mapping",
            "visit:" + Visit.class.getName());

    private final CapturedLog log = new CapturedLog(DryRunSerializer.class);

    @AfterEach
    void restoreLog() {
        log.close();
    }

    @Test
    void sendsTheBytesAndHeadersOfThePreviousSerializer() {
        DryRunSerializer<Object> dryRun = new DryRunSerializer<>();
        dryRun.configure(CONFIGS, false);
        Headers headers = new RecordHeaders();

        assertEquals("{\"page\":\"home\"}", new String(dryRun.serialize("visits", headers, VISIT), UTF_8));
        assertEquals(new RecordHeaders().add("__TypeId__", "visit".getBytes(UTF_8)), headers);
        assertNull(dryRun.serialize("visits", headers, null));
        assertEquals(List.of(), dryRun.findings());
    }

    @Test
    void theCheckDoesNotAddHeaders() {
        Serializer<Object> appending = new JacksonJsonSerializer<>() {
            @Override
            public byte[] serialize(String topic, Headers headers, Object data) {
                headers.add("hop", new byte[0]);
                return serialize(topic, data);
            }
        };
        Headers headers = new RecordHeaders();

        DryRunSerializer.of(Visit.class, appending).serialize("visits", headers, VISIT);

        assertEquals(1, headers.toArray().length);
    }

    @Test
    void samplesAndLogsTheCount() {
        DryRunSerializer<Object> dryRun = new DryRunSerializer<>();
        dryRun.configure(CONFIGS, false);

        for (int i = 0; i < 34; i++) {
            dryRun.serialize("visits", VISIT);
        }
        dryRun.close();

        assertEquals(
                List.of(
                        "INFO Dry run: values checked: 1, findings: 0, classes: [Visit]",
                        "INFO Dry run: values checked: 10, findings: 0, classes: [Visit]",
                        "INFO Dry run: values checked: 12, findings: 0, classes: [Visit]"),
                log.lines());
    }

    @Test
    void samplesInCode() {
        DryRunSerializer<Visit> every = DryRunSerializer.of(Visit.class, new JacksonJsonSerializer<>());
        DryRunSerializer<Visit> sampled = every.withSampleInterval(2);

        List.of(VISIT, VISIT, VISIT).forEach(visit -> sampled.serialize("visits", visit));

        assertEquals(2, sampled.checkedValues());
        assertThrows(IllegalArgumentException.class, () -> every.withSampleInterval(0));
    }

    @Test
    void reportsATopicWithoutItsClassButNotDeadLetters() {
        DryRunSerializer<Object> dryRun = new DryRunSerializer<>();
        dryRun.configure(CONFIGS, false);

        dryRun.serialize("clicks", VISIT);
        dryRun.serialize("visits-dlt", new byte[] {1});

        assertEquals(
                List.of("Visit cannot be written: it is not the configured class of topic clicks"), dryRun.findings());
    }

    @Test
    void reportsThatAnotherFormatIsNotCompared() {
        DryRunSerializer<Visit> dryRun = DryRunSerializer.of(Visit.class, (topic, visit) -> new byte[] {'{', 0});

        assertArrayEquals(new byte[] {'{', 0}, dryRun.serialize("visits", VISIT));
        assertEquals(List.of("Visit was not compared, because its previous format is not JSON"), dryRun.findings());
    }

    @Test
    void passesOnTheExceptionOfThePreviousSerializer() {
        SerializationException failure = new SerializationException();
        DryRunSerializer<Visit> dryRun = DryRunSerializer.of(Visit.class, (topic, visit) -> {
            throw failure;
        });

        assertSame(failure, assertThrows(SerializationException.class, () -> dryRun.serialize("visits", VISIT)));
    }

    @ParameterizedTest
    @CsvSource({
        "serializer, , Missing required config wirecord.value.dry.run.serializer",
        "serializer, java.lang.String, it must be a Serializer",
        "serializer, dev.wirecord.serde.DryRunSerializer, the class that writes the previous format",
        "sample.interval, 0, must be at least 1"
    })
    void rejectsInvalidConfigs(String name, String value, String expected) {
        Map<String, Object> configs = new HashMap<>(CONFIGS);
        configs.put("wirecord.value.dry.run." + name, value);

        String message = assertThrows(ConfigException.class, () -> new DryRunSerializer<>().configure(configs, false))
                .getMessage();

        assertTrue(message.contains(expected), message);
    }

    @Test
    void rejectsKeys() {
        assertThrows(ConfigException.class, () -> new DryRunSerializer<>().configure(CONFIGS, true));
    }
}
