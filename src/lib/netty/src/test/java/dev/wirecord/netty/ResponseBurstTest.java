package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.support.JdkCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocking handlers return more than the heap can hold, all at once, to clients that do not read. */
@Tag("slow")
class ResponseBurstTest extends SocketFixture {

    private static final int CLIENTS = 3;
    private static final int CALLS = 256;
    private static final int RESPONSE_BYTES = 400_000;

    enum Step {
        COUNT_WAITING,
        WAIT,
        RESUME,
        RESPOND
    }

    @KafkaMessage(apiKey = 1892)
    record ImageRequest(Step step) implements KafkaRequest<ImageResponse> {}

    @KafkaMessage(apiKey = 1892)
    record ImageResponse(int waiting, ByteBuffer image) {}

    /** The service, which runs in another JVM. */
    static final class Images {
        private Images() {}

        public static void main(String[] arguments) throws IOException {
            CountDownLatch database = new CountDownLatch(1);
            AtomicInteger waiting = new AtomicInteger();
            Filter handler = Filter.serveBlocking(ImageRequest.class, (request, _) -> {
                if (request.step() == Step.WAIT) {
                    waiting.incrementAndGet();
                    database.await();
                    waiting.decrementAndGet();
                } else if (request.step() == Step.RESUME) {
                    database.countDown();
                }
                boolean isLarge = request.step() == Step.WAIT || request.step() == Step.RESPOND;
                return new ImageResponse(waiting.get(), ByteBuffer.allocate(isLarge ? RESPONSE_BYTES : 0));
            });
            try (KafkaServer server = KafkaServer.service()
                    .filterTimeout(Duration.ofMinutes(4))
                    .filter(handler)
                    .start()) {
                System.out.println(server.address());
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"G1", "Serial"})
    void aServiceSurvivesItsFirstBurst(String collector, @TempDir Path directory) throws Exception {
        Process process = new ProcessBuilder(JdkCommand.java(
                        "-Xmx128m",
                        "-XX:+Use" + collector + "GC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Images.class.getName()))
                .redirectError(directory.resolve("log").toFile())
                .start();
        try {
            String address = process.inputReader(StandardCharsets.UTF_8).readLine();
            burst(address);

            try (KafkaConnection client = KafkaConnection.open(address)) {
                await(
                        "a large response",
                        () -> respond(client, Step.RESPOND)
                                .filter(response -> response.image().remaining() == RESPONSE_BYTES)
                                .isPresent());
            }
        } finally {
            process.destroyForcibly();
        }
    }

    private static void burst(String address) throws Exception {
        Frames frames = new Frames(CodecRegistry.load());
        List<Socket> clients = new ArrayList<>();
        try (KafkaConnection control = KafkaConnection.to(address)
                .requestTimeout(Duration.ofMinutes(4))
                .open()) {
            while (clients.size() < CLIENTS) {
                clients.add(connect(socketAddress(address)));
                for (int id = 0; id < CALLS; id++) {
                    clients.getLast()
                            .getOutputStream()
                            .write(frames.encodeRequest(
                                    new RequestHeader(1892, 0, id, "test"), new ImageRequest(Step.WAIT)));
                }
            }
            await("all handlers to wait", () -> hasWaiting(control, CLIENTS * CALLS));
            control.call(new ImageRequest(Step.RESUME));
            await("all handlers to return", () -> hasWaiting(control, 0));
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private static boolean hasWaiting(KafkaConnection client, int count) {
        return respond(client, Step.COUNT_WAITING)
                .filter(response -> response.waiting() == count)
                .isPresent();
    }

    /** Returns empty if the service fails the call, and throws if it has ended. */
    private static Optional<ImageResponse> respond(KafkaConnection client, Step step) {
        try {
            return Optional.of(client.send(new ImageRequest(step)).join());
        } catch (CompletionException e) {
            assertInstanceOf(CallFailedException.class, e.getCause());
            return Optional.empty();
        }
    }
}
