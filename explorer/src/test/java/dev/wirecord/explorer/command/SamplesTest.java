package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.net.MockBroker;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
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

    private static String get(String url) throws IOException {
        try (InputStream page = URI.create(url).toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void serveShowsTheSamplesAndKafkasOtherApis() throws Exception {
        try (RunningCommand serve = RunningCommand.start("serve", "-cp", CLASSES, "--port", "0")) {
            String site = serve.await("(http://[^/\\s]+/)");

            assertContains(get(site + "AddOffsetsToTxn.html"), "whose offsets are to join");
            assertContains(get(site + "ApiVersions.html"), "ApiVersionsRequest v3");
            assertContains(get(site + "PlaceOrder.html"), "PlaceOrderRequest v1");
            assertContains(get(site + "releases.html"), "Metadata.html");
            assertEquals(List.of(NOTICE), serve.err().lines().toList());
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
