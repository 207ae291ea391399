package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.oracle.broker.KafkaBroker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a real broker says. */
@Tag("slow")
class SendToKafkaTest {

    private static KafkaBroker broker;

    @BeforeAll
    static void start() {
        broker = KafkaBroker.start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Run send(String... arguments) {
        String[] command = new String[arguments.length + 2];
        command[0] = "send";
        command[1] = broker.bootstrapServers();
        System.arraycopy(arguments, 0, command, 2, arguments.length);
        return Run.of(command);
    }

    @Test
    void itCreatesATopicAndReadsItsRecords() throws Exception {
        String topic = "{\"topics\": [{\"name\": \"orders\", \"numPartitions\": 1, \"replicationFactor\": 1}]}";
        send("CreateTopics", topic).expect(0);
        assertTrue(send("CreateTopics", topic).expect(1).out().contains("errorCode: 36 TOPIC_ALREADY_EXISTS"));

        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", 0, 1_700_000_000_000L, "k", "first"))
                    .get(20, TimeUnit.SECONDS);
        }
        // By name, which only versions up to 12 have.
        Run fetch = send(
                        "Fetch",
                        "{\"topics\": [{\"topic\": \"orders\", \"partitions\": [{\"partitionMaxBytes\": 1000000}]}]}")
                .expect(0);
        assertTrue(fetch.err().startsWith("FetchResponse v12, "), fetch.err());
        String record = "    records:\n    - offset 0, 2023-11-14T22:13:20Z, key: \"k\", value: \"first\"\n";
        assertTrue(fetch.out().endsWith(record), fetch.out());
    }

    @Test
    void itServesWhatBrokersServe() {
        List<String> apis = send("ApiVersions").expect(0).out().lines().toList();
        assertEquals("- apiKey: 0 Produce, minVersion: 0, maxVersion: 13", apis.get(2));
        assertEquals(
                "wirecord: " + broker.bootstrapServers() + " does not serve Vote, which is for controllers\n",
                send("Vote").expect(2).err());
        assertEquals(
                broker.port(),
                send("DescribeCluster", "--json")
                        .expect(0)
                        .json()
                        .at("/brokers/0/port")
                        .intValue());
    }
}
