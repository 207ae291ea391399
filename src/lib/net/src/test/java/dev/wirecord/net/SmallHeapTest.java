package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.support.JdkCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proxy and a mock, each in a JVM with 64 MB that exits when its heap is full. */
@Tag("slow")
class SmallHeapTest {
    @TempDir
    Path folder;

    private @Nullable Process process;

    /** Runs a mock, or a proxy if it is given an upstream address, until its standard input is closed. */
    public static void main(String[] arguments) throws IOException {
        try (ScriptedBroker broker = arguments.length == 0 ? MockBroker.start() : KafkaProxy.to(arguments[0])) {
            System.out.println(broker.address());
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    @AfterEach
    void stop() throws IOException {
        Objects.requireNonNull(process).destroyForcibly();
        String log = Files.readString(folder.resolve("log"));
        assertFalse(log.contains("OutOfMemoryError"), log);
    }

    @Test
    void aProxyHoldsAThousandIdleConnectionsThatHaveCarriedLargeFrames() throws Exception {
        List<RawClient> clients = new ArrayList<>();
        try (MockBroker kafka = MockBroker.start()) {
            kafka.topic("orders").add("x".repeat(200_000));
            ProduceRequest produce = produce("unknown", 200_000);
            String address = start(kafka.address());

            for (int i = 0; i < 1000; i++) {
                RawClient client = new RawClient(address);
                clients.add(client);
                // Otherwise the end of each write can wait for a delayed ACK.
                client.socket().setTcpNoDelay(true);
                client.add(12, produce)
                        .add(12, MockRequests.fetch("orders", 1, 0))
                        .send();
                assertEquals(1, client.readCorrelationId());
                assertTrue(client.read().orElseThrow().remaining() > 200_000);
            }
            for (RawClient client : clients) {
                assertEquals(
                        3,
                        client.add(0, new ApiVersionsRequestBuilder().build())
                                .send()
                                .readCorrelationId());
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void aMockSurvivesPipelinedFetchesBehindALongPoll() throws Exception {
        try (RawClient client = new RawClient(start())) {
            client.add(12, MockRequests.autoCreate("empty"))
                    .add(12, MockRequests.autoCreate("orders"))
                    .add(12, produce("orders", 1_000_000))
                    .add(12, MockRequests.fetch("empty", 1, 1000))
                    .repeat(400, 12, MockRequests.fetch("orders", 1, 0))
                    .send();

            for (int id = 1; id <= 4; id++) {
                assertEquals(id, client.readCorrelationId());
            }
            for (int i = 0; i < 400; i++) {
                assertTrue(client.read().orElseThrow().remaining() > 1_000_000);
            }
        }
    }

    private static ProduceRequest produce(String topic, int bytes) {
        return MockRequests.produce(topic, new RecordBatchBuilder(), "x".repeat(bytes))
                .build();
    }

    private String start(String... arguments) throws IOException {
        List<String> command = JdkCommand.java(
                "-Xmx64m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeapTest.class.getName());
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command)
                .redirectError(folder.resolve("log").toFile())
                .start();
        return process.inputReader(StandardCharsets.UTF_8).readLine();
    }
}
