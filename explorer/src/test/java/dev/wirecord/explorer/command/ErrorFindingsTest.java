package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestCapture.rows;
import static dev.wirecord.explorer.command.TestMessages.ORDERS;
import static dev.wirecord.explorer.command.TestMessages.fetch;
import static dev.wirecord.explorer.command.TestMessages.fetched;
import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.heartbeatResponse;
import static dev.wirecord.explorer.command.TestMessages.leaders;
import static dev.wirecord.explorer.command.TestMessages.lookup;
import static dev.wirecord.explorer.command.TestMessages.produce;
import static dev.wirecord.explorer.command.TestMessages.produced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.command.TestCapture.Connection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which error codes are findings, and how the summary presents findings. */
class ErrorFindingsTest {

    private final TestCapture capture = new TestCapture();
    private final Connection shop = capture.connect("shop", 2);

    private static void send(Connection connection, int millis, int partition, Errors error) {
        connection.call(millis, millis + 1, 9, produce(), produced(partition, error));
    }

    @Test
    void onlyTheTopicWithTheErrorIsNamed() {
        ProduceResponseData response = produced(0, Errors.TOPIC_AUTHORIZATION_FAILED);
        response.responses()
                .add(new ProduceResponseData.TopicProduceResponse()
                        .setTopicId(TestMessages.INVOICES)
                        .setPartitionResponses(List.of(new ProduceResponseData.PartitionProduceResponse())));
        shop.call(0, 1, 12, lookup(), leaders("192.0.2.2")).call(10, 11, 13, produce(), response);
        Findings findings =
                capture.findings("--errors").assertFirst("ERROR", "TOPIC_AUTHORIZATION_FAILED", "for topic orders.");
        assertEquals(
                List.of("shop Produce 1 false"),
                rows(findings.summary().get("errorsByClient"), "clientId", "api", "count", "routine"));
    }

    @Test
    void aLeaderChangeIsRoutineOnceItsPartitionRecovers() {
        send(shop, 10, 0, Errors.NOT_LEADER_OR_FOLLOWER);
        send(shop, 20, 1, Errors.NONE);
        capture.findings().assertFirst("RETRIABLE_ERROR", "NOT_LEADER_OR_FOLLOWER");
        send(shop, 30, 0, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        send(capture.connect("shop", 3), 200, 0, Errors.NONE);
        assertTrue(capture.explain("--summary")
                .out()
                .startsWith("Findings\n  None. Checked: 4 requests for errors, delays, disconnects and rebalances.\n"));
        capture.findings("--errors").assertNone();
        send(shop, 300, 1, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        capture.findings().assertFirst("ERROR", "OUT_OF_ORDER_SEQUENCE_NUMBER");
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_LEADER_OR_FOLLOWER", "CONCURRENT_TRANSACTIONS"})
    void aLateRecoveryIsAFinding(Errors error) {
        for (int second = 0; second <= 8; second++) {
            send(shop, second * 1_000, 0, second < 8 ? error : Errors.NONE);
        }
        capture.findings()
                .assertFirst("RETRIABLE_ERROR", error.name() + " returned by 192.0.2.2:9092 to 8 Produce requests");
    }

    @ParameterizedTest
    @CsvSource({"NOT_LEADER_OR_FOLLOWER, 1", "CONCURRENT_TRANSACTIONS, 0"})
    void onlySomeErrorsMayKeepReturning(Errors error, int findings) {
        for (int i = 0; i < 20; i++) {
            send(shop, i * 1_000, 0, i % 2 == 0 ? error : Errors.NONE);
        }
        assertEquals(findings, capture.findings().kinds().size());
    }

    @Test
    void theMessageOfTheRejectedRecordIsQuotedAndEscaped() {
        ProduceResponseData response = produced(0, Errors.INVALID_RECORD);
        var partition =
                response.responses().iterator().next().partitionResponses().get(0);
        partition.setErrorMessage("One or more records have been rejected");
        partition
                .recordErrors()
                .add(new ProduceResponseData.BatchIndexAndErrorMessage().setBatchIndexErrorMessage("no\nkey"));
        shop.call(0, 1, 9, produce(), response);
        Findings findings = capture.findings().assertFirst("ERROR", "Error message: \"no\\u000akey\".");
        assertEquals("no\nkey", findings.first().at("/errorMessages/0").asText());
    }

    @ParameterizedTest
    @CsvSource({"retention.hours, true", "ssl.key.password, false"})
    void aMessageIsQuotedUnlessItMayContainASecret(String config, boolean isQuoted) {
        var topic = new CreateTopicsRequestData.CreatableTopic().setName("audit");
        topic.configs()
                .add(new CreateTopicsRequestData.CreatableTopicConfig()
                        .setName(config)
                        .setValue("hunter2"));
        var request = new CreateTopicsRequestData();
        request.topics().add(topic);
        var response = new CreateTopicsResponseData();
        response.topics()
                .add(new CreateTopicsResponseData.CreatableTopicResult()
                        .setName("audit")
                        .setErrorCode(Errors.INVALID_CONFIG.code())
                        .setErrorMessage("Invalid value hunter2"));
        shop.call(0, 1, 7, request, response);
        String summary = capture.findings()
                .assertFirst("ERROR", "INVALID_CONFIG")
                .summary()
                .toString();
        assertEquals(isQuoted, summary.contains("hunter2"), summary);
        assertEquals(isQuoted, summary.contains("Error message"), summary);
    }

    @Test
    void aFencedProducerIsNamedWithItsSuccessor() {
        var init = new InitProducerIdRequestData().setTransactionalId("ledger-1");
        shop.call(0, 1, 4, init, new InitProducerIdResponseData());
        capture.connect("shop-2", 2).call(10, 11, 4, init, new InitProducerIdResponseData());
        shop.call(20, 21, 9, produce().setTransactionalId("ledger-1"), produced(0, Errors.INVALID_PRODUCER_EPOCH));
        Findings findings = capture.findings()
                .assertFirst(
                        "ERROR", "with transactional id ledger-1.", "\"shop-2\" at 192.0.2.1 initialized the same");
        assertEquals("ledger-1", findings.first().at("/transactionalIds/0").asText());
    }

    @ParameterizedTest
    @CsvSource({"13, NOT_LEADER_OR_FOLLOWER", "17, NOT_LEADER_OR_FOLLOWER", "17, OFFSET_OUT_OF_RANGE"})
    void anErrorBetweenBrokersIsRoutineUnlessItPersists(int version, Errors error) {
        FetchRequestData request = version < 15
                ? fetch(-1, ORDERS).setReplicaId(2)
                : fetch(-1, ORDERS).setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(2));
        FetchResponseData response = fetched(0, 1);
        response.responses().get(0).partitions().get(0).setErrorCode(error.code());
        Connection follower = capture.connect("broker-2-fetcher-0", 2)
                .call(0, 1, version, request, response)
                .call(100_000, 100_001, version, request, response);
        capture.findings().assertNone();
        follower.call(106_000, 106_001, version, request, response);
        capture.findings().assertFirst(error == Errors.OFFSET_OUT_OF_RANGE ? "ERROR" : "RETRIABLE_ERROR", error.name());
    }

    @Test
    void aFilterDoesNotMakeTrafficLookHealthy() {
        send(shop, 10, 0, Errors.NONE);
        send(capture.connect("uploader", 2), 10, 0, Errors.MESSAGE_TOO_LARGE);
        String text = capture.explain("--summary", "--client", "shop").out();
        assertTrue(
                text.startsWith(
                        "Findings\n  None in the traffic that could be checked. Not checked: 1 request that the filters hide."),
                text);
    }

    @Test
    void errorsAreInvisibleWithoutAcks() {
        shop.request(10, 9, produce().setAcks((short) 0));
        assertEquals(
                "1 request with acks=0",
                capture.findings().summary().at("/unchecked/0").asText());
    }

    @Test
    void theCommandKeepsCustomSchemas() {
        send(shop, 10, 0, Errors.MESSAGE_TOO_LARGE);
        String command = capture.findings("--schemas", Market.SCHEMAS)
                .first()
                .get("command")
                .asText();
        assertTrue(command.replace("'", "").endsWith("--errors --schemas " + Market.SCHEMAS + " -f FILE"), command);
    }

    @Test
    void anErrorBeyondTheLimitOfRowsIsStillFound() {
        for (int i = 0; i < 1_100; i++) {
            capture.connect("member-" + i, 2)
                    .call(i, i + 1, 4, heartbeat("billing", "m", 1), heartbeatResponse(Errors.REBALANCE_IN_PROGRESS));
        }
        send(shop, 2_000, 0, Errors.INVALID_RECORD);
        Findings findings = capture.findings().assertFirst("ERROR", "INVALID_RECORD", "\"shop\"", "topic orders");
        assertEquals(1_002, findings.summary().get("errorsByClient").size());
    }

    @Test
    void theTextHasTheWorstFive() {
        List<Errors> errors = List.of(
                Errors.NOT_ENOUGH_REPLICAS,
                Errors.INVALID_RECORD,
                Errors.INVALID_TIMESTAMP,
                Errors.PRODUCER_FENCED,
                Errors.POLICY_VIOLATION,
                Errors.MESSAGE_TOO_LARGE,
                Errors.MESSAGE_TOO_LARGE);
        for (int i = 0; i < errors.size(); i++) {
            send(shop, 10 * i, 0, errors.get(i));
        }
        List<String> lines = capture.explain("--summary")
                .out()
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
        assertTrue(lines.get(1).startsWith("  1.  MESSAGE_TOO_LARGE returned by 192.0.2.2:9092 to 2"), lines::toString);
        assertFalse(lines.toString().contains("NOT_ENOUGH_REPLICAS"), lines::toString);
        assertEquals("  1 more finding: use --json, --site or a filter.", lines.get(16));
    }

    @ParameterizedTest
    @DisabledOnOs(OS.WINDOWS)
    @ValueSource(strings = {"my shop", "it's", "$(echo x)", "--json", "@file", "a\nb", "[x]", ""})
    void theCommandSurvivesAShell(String clientId, @TempDir Path directory) throws Exception {
        send(capture.connect(clientId, 2), 10, 0, Errors.MESSAGE_TOO_LARGE);
        Path file = Files.write(directory.resolve("today's $capture.pcap"), capture.bytes());
        String command = Run.of("explain", "--summary", "--json", file.toString())
                .json()
                .at("/findings/0/command")
                .asText();

        Process shell = new ProcessBuilder("sh", "-c", "wirecord() { printf '%s\\n' \"$@\"; }; " + command).start();
        String[] arguments =
                new String(shell.getInputStream().readAllBytes(), UTF_8).lines().toArray(String[]::new);

        assertTrue(Run.of(arguments).expect(0).out().endsWith("MESSAGE_TOO_LARGE\n"), command);
    }
}
