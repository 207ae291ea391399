package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.net.filter.Filter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterruptedCloseTest {

    @Test
    void aRecordingGetsTheOpenCalls(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("traffic.wirecord");
        CountDownLatch started = new CountDownLatch(1);
        KafkaServer server = KafkaServer.builder()
                .filter(Filter.serve(HeartbeatRequest.class, (_, _) -> {
                    started.countDown();
                    return new CompletableFuture<>();
                }))
                .start();
        server.record(file);
        try (KafkaConnection client = KafkaConnection.open(server.address())) {
            var _ = client.send(new HeartbeatRequestBuilder().groupId("readers").build());
            started.await();
            FutureTask<Boolean> closing = new FutureTask<>(() -> {
                Thread.currentThread().interrupt();
                server.close();
                return Thread.interrupted();
            });

            Thread.startVirtualThread(closing);

            assertTrue(closing.get());
        }
        List<Integer> recorded = new ArrayList<>();
        try (RecordingReader reader = new RecordingReader(Files.newInputStream(file))) {
            for (Optional<Exchange> next = reader.next(); next.isPresent(); next = reader.next()) {
                recorded.add(next.get().id().apiKey());
            }
        }
        assertEquals(List.of(ApiKeys.API_VERSIONS, ApiKeys.HEARTBEAT), recorded);
    }
}
