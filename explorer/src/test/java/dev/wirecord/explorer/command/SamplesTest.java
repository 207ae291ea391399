package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.net.MockBroker;
import dev.wirecord.support.Repository;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the command with the build output of the samples, which declare two of Kafka's APIs. */
class SamplesTest {

    private static final String CLASSES =
            Repository.path("samples/target/classes").toString();
    private static final String NOTICE =
            "Your messages replace Kafka's ApiVersions, AddOffsetsToTxn (except in proxy, mock, captures and recordings).";

    @Test
    void serveShowsTheSamplesAndKafkasOtherApis() throws Exception {
        try (RunningCommand serve = RunningCommand.start("serve", "-cp", CLASSES, "--port", "0")) {
            assertContains(serve.page("AddOffsetsToTxn.html"), "whose offsets are to join");
            assertContains(serve.page("ApiVersions.html"), "ApiVersionsRequest v3");
            assertContains(serve.page("PlaceOrder.html"), "PlaceOrderRequest v1");
            assertContains(serve.page("releases.html"), "Metadata.html");
            assertEquals(List.of(NOTICE), serve.err().lines().toList());
        }
    }

    @Test
    void theIndexStartsWithTheSamples() throws Exception {
        try (RunningCommand serve = RunningCommand.start("serve", "-cp", CLASSES, "--port", "0")) {
            String[] tables = serve.page("index.html").split("</table>", 2);

            assertContains(
                    tables[0], "Your messages", "\"PlaceOrder.html", "\"AddOffsetsToTxn.html", "replaces Kafka's");
            assertContains(tables[1], "\"Produce.html", "\"EndTxnMarker.html");
            assertFalse(tables[1].contains("\"AddOffsetsToTxn.html"));
            for (String page : List.of("AddOffsetsToTxn-v0.html", "AddOffsetsToTxn-versions.html")) {
                assertContains(
                        serve.page(page),
                        "AddOffsetsToTxnRequest and AddOffsetsToTxnResponse are your messages, not Kafka's.");
            }
        }
    }

    @Test
    void encodeWritesTheBytesOfKafkaClients() {
        var request = new AddOffsetsToTxnRequestData()
                .setTransactionalId("t")
                .setProducerId(7)
                .setGroupId("g");
        byte[] expected = MessageUtil.byteBufferToArray(
                MessageUtil.toByteBufferAccessor(request, (short) 4).buffer());

        Run run = Run.of(
                "encode",
                "25",
                "-cp",
                CLASSES,
                "{\"transactionalId\":\"t\",\"producerId\":7,\"producerEpoch\":0,\"groupId\":\"g\"}");

        assertEquals(new Run(0, HexFormat.of().formatHex(expected) + "\n", NOTICE + "\n"), run);
    }

    @Test
    void sendUsesTheVersionsOfTheSample() {
        try (MockBroker broker = MockBroker.builder().start()) {
            assertContains(
                    Run.of("send", broker.address(), "ApiVersions", "-cp", CLASSES)
                            .expect(0)
                            .err(),
                    "ApiVersionsResponse v3");
        }
    }

    @Test
    void sendReportsAMissingResponse() {
        try (MockBroker broker = MockBroker.builder().start()) {
            assertContains(
                    Run.of("send", broker.address(), "PlaceOrder", "-cp", CLASSES)
                            .expect(2)
                            .err(),
                    "PlaceOrder has no response; declare one with API key 1002");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"apis", "find PlaceOrder", "schema 1002", "versions 1002", "generate-completion"})
    void lookupsFindTheSamples(String arguments) {
        assertContains(
                Run.withOption("--class-path=" + CLASSES, arguments).expect(0).out(), "PlaceOrder");
    }
}
