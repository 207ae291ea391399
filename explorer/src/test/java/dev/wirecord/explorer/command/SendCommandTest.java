package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.CreateTopicsRequest;
import dev.wirecord.kafka.CreateTopicsResponseBuilder;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseTopicBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.RecordedExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SendCommandTest {

    private static final String HEARTBEAT = "{\"groupId\": \"orders\", \"generationId\": 5}";

    private final KafkaServer server = KafkaServer.start();

    @AfterEach
    void stop() {
        server.close();
    }

    private Run send(String... arguments) {
        return Run.of(command(arguments));
    }

    private String[] command(String... arguments) {
        String[] command = new String[arguments.length + 2];
        command[0] = "send";
        command[1] = server.address();
        System.arraycopy(arguments, 0, command, 2, arguments.length);
        return command;
    }

    private <Q extends KafkaRequest<R>, R> RecordedExchange<Q, R> only(Class<Q> request) {
        List<RecordedExchange<Q, R>> all = server.exchanges().of(request);
        assertEquals(1, all.size());
        return all.get(0);
    }

    private void knowsOneBroker() {
        server.on(MetadataRequest.class)
                .answer(request -> new MetadataResponseBuilder()
                        .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                                .nodeId(1)
                                .host("kafka")
                                .port(9092)
                                .build()))
                        .topics(request.topics().stream()
                                .map(topic -> new MetadataResponse_MetadataResponseTopicBuilder()
                                        .name(topic.name())
                                        .errorCode(KafkaError.UNKNOWN_TOPIC_OR_PARTITION.code())
                                        .build())
                                .toList())
                        .build());
    }

    @Test
    void whatIsLeftOutHoldsItsDefault() {
        knowsOneBroker();

        Run run = send("metadata").expect(0);

        assertEquals("""
                throttleTimeMs: 0
                brokers:
                - nodeId: 1, host: "kafka", port: 9092, rack: null
                clusterId: null
                controllerId: -1
                topics: []
                errorCode: 0
                """, run.out());
        assertTrue(run.err().startsWith("MetadataResponse v13, response header v1, "), run.err());
        MetadataRequest request = only(MetadataRequest.class).request();
        assertEquals(List.of(), request.topics());
        assertTrue(request.allowAutoTopicCreation());
    }

    @Test
    void itSaysThatStandardInputIsNotSentUnasked() {
        knowsOneBroker();

        Run run = Run.withInput("{\"topics\": null}", command("metadata")).expect(0);

        assertTrue(run.err().startsWith("Standard input is not sent. Add - after the API"), run.err());
        assertEquals(List.of(), only(MetadataRequest.class).request().topics());
    }

    @Test
    void elementsHoldDefaultsToo() {
        server.on(CreateTopicsRequest.class).answer(request -> new CreateTopicsResponseBuilder().build());

        send("CreateTopics", "{\"topics\": [{\"name\": \"orders\"}]}").expect(0);

        CreateTopicsRequest request = only(CreateTopicsRequest.class).request();
        assertEquals("orders", request.topics().get(0).name());
        assertEquals(List.of(), request.topics().get(0).assignments());
        assertEquals(60_000, request.timeoutMs());
        assertFalse(request.validateOnly());
    }

    @Test
    void jsonComesFromAFileOrStandardInput(@TempDir Path folder) throws IOException {
        server.on(HeartbeatRequest.class).answer(request -> {
            assertEquals("orders", request.groupId());
            assertEquals(5, request.generationId());
            return new HeartbeatResponseBuilder().build();
        });
        String file =
                Files.writeString(folder.resolve("heartbeat.json"), HEARTBEAT).toString();

        send("Heartbeat", "-f", file).expect(0);
        Run.withInput(HEARTBEAT, command("Heartbeat", "-")).expect(0);
        Run.withInput(HEARTBEAT, command("Heartbeat", "-f", "-")).expect(0);
        send("Heartbeat", HEARTBEAT).expect(0);

        assertEquals(4, server.exchanges().of(HeartbeatRequest.class).size());
        assertTrue(send("Heartbeat", HEARTBEAT, "-f", file)
                .expect(2)
                .err()
                .startsWith("wirecord: specify either JSON or -f FILE, not both\n"));
    }

    @Test
    void errorsHaveNames() {
        knowsOneBroker();

        Run run = send("Metadata", "{\"topics\": [{\"name\": \"orders\"}]}").expect(1);

        assertTrue(run.out().contains("\n- errorCode: 3 UNKNOWN_TOPIC_OR_PARTITION, name: \"orders\", "), run.out());
        assertTrue(
                run.err()
                        .endsWith("\n3 UNKNOWN_TOPIC_OR_PARTITION: " + KafkaError.UNKNOWN_TOPIC_OR_PARTITION.meaning()
                                + "\n"),
                run.err());
    }

    @Test
    void programsGetTheJsonOfTheConverters() {
        knowsOneBroker();

        Run run = send("Metadata", "{\"topics\": [{\"name\": \"orders\"}]}", "--json")
                .expect(1);

        assertEquals("kafka", run.json().at("/brokers/0/host").textValue());
        assertEquals(3, run.json().at("/topics/0/errorCode").intValue());
        assertTrue(run.err().contains("3 UNKNOWN_TOPIC_OR_PARTITION: "), run.err());
    }

    @Test
    void errorsAreRedInColour() {
        server.on(HeartbeatRequest.class).fail(KafkaError.UNKNOWN_MEMBER_ID);

        Run run = send("Heartbeat", "--color=always").expect(1);

        assertEquals("throttleTimeMs: 0\nerrorCode: \u001b[1m\u001b[31m25 UNKNOWN_MEMBER_ID\u001b[0m\n", run.out());
    }

    /** Version 13 has ids in the place of names. */
    @Test
    void theVersionCarriesWhatTheJsonHas() {
        server.on(ProduceRequest.class).answer(request -> new ProduceResponseBuilder().build());

        send("Produce", "{\"acks\": 1, \"topicData\": [{\"name\": \"orders\"}]}")
                .expect(0);
        assertEquals(12, only(ProduceRequest.class).id().apiVersion());
        server.reset();
        server.on(ProduceRequest.class).answer(request -> new ProduceResponseBuilder().build());

        send("Produce", "{\"acks\": 1, \"topicData\": [{}]}").expect(0);
        assertEquals(13, only(ProduceRequest.class).id().apiVersion());
    }

    @Test
    void aVersionCanBeForced() {
        server.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());

        Run run = send("Heartbeat", HEARTBEAT, "--version", "0").expect(0);

        assertEquals("errorCode: 0\n", run.out());
        assertEquals(0, only(HeartbeatRequest.class).id().apiVersion());
        assertEquals(
                "wirecord: HeartbeatRequest has versions 0-4, not 5\n",
                send("Heartbeat", "-v", "5").expect(2).err());
        assertTrue(send("Heartbeat", "-v", "latest").expect(0).err().startsWith("HeartbeatResponse v4, "));
    }

    @Test
    void produceWithoutAcksHasNoAnswer() {
        server.on(ProduceRequest.class).answer(request -> new ProduceResponseBuilder().build());

        Run run = send("Produce").expect(0);

        assertEquals("", run.out());
        assertEquals(
                "The request was sent. Brokers do not respond when \"acks\" is 0; set it to 1 or -1 for a"
                        + " response.\n",
                run.err());
        server.exchanges().await(ProduceRequest.class, Duration.ofSeconds(20));
    }

    @Test
    void wrongInputIsLocated() {
        knowsOneBroker();

        assertTrue(send("Metadata", "{\"topics\": [}").expect(1).err().startsWith("wirecord: line 1, column 13: "));
        assertEquals(
                "wirecord: MetadataRequest v13, topics[0].nam: MetadataRequestTopic has no such member;"
                        + " did you mean name?\n",
                send("Metadata", "{\"topics\": [{\"nam\": \"orders\"}]}")
                        .expect(1)
                        .err());
        assertEquals(
                "wirecord: unknown API Metdata; did you mean Metadata?\n",
                send("Metdata").expect(2).err());
        assertTrue(send("ControlledShutdown").expect(2).err().contains(" is retired "));
    }
}
