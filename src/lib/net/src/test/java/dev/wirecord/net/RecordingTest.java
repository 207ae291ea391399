package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.frame.Frames;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RecordingTest {

    @TempDir
    private Path folder;

    @Test
    void whatAClientSaysIsRecordedWithoutItsPassword() throws IOException {
        Path file = folder.resolve("said.wirecord");
        try (KafkaServer server = KafkaServer.builder()
                .sasl(SaslUsers.of(Map.of("alice", "s3cret")))
                .start()) {
            server.record(file);
            server.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());
            server.on(HeartbeatRequest.class).onCall(2).disconnect(Moment.BEFORE_HANDLING);
            try (KafkaConnection client = KafkaConnection.to(server.address())
                    .sasl(SaslLogin.plain("alice", "s3cret"))
                    .open()) {
                HeartbeatRequest heartbeat =
                        new HeartbeatRequestBuilder().groupId("readers").build();
                client.send(heartbeat).join();
                assertThrows(
                        CompletionException.class, () -> client.send(heartbeat).join());
            }
        }

        assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("s3cret"));
        List<Exchange> said = new ArrayList<>();
        try (RecordingReader reader = new RecordingReader(Files.newInputStream(file))) {
            for (Optional<Exchange> next = reader.next(); next.isPresent(); next = reader.next()) {
                said.add(next.get());
            }
        }
        assertEquals(
                List.of(
                        ApiKeys.API_VERSIONS,
                        ApiKeys.SASL_HANDSHAKE,
                        ApiKeys.SASL_AUTHENTICATE,
                        ApiKeys.HEARTBEAT,
                        ApiKeys.HEARTBEAT),
                said.stream().map(exchange -> exchange.id().apiKey()).toList());
        HeartbeatRequest recorded = (HeartbeatRequest)
                said.get(3).request(new Frames(CodecRegistry.load())).body();
        assertEquals("readers", recorded.groupId());
        assertTrue(said.get(3).answer().isPresent());
        assertTrue(said.get(4).answer().isEmpty());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void newEmptyAndLinkedRecordingsAreOwnerOnly() throws IOException {
        Path existing = Files.createFile(folder.resolve("existing"));
        Files.setPosixFilePermissions(existing, PosixFilePermissions.fromString("rw-rw-rw-"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("target"));

        try (KafkaServer server = KafkaServer.start()) {
            for (Path file : List.of(folder.resolve("new"), existing, link)) {
                server.record(file);

                assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
        }
        assertTrue(Files.isSymbolicLink(link));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a named pipe")
    void closeThrowsIfARecordingHasStopped() throws Exception {
        Path pipe = folder.resolve("pipe");
        Path intact = folder.resolve("intact");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        // Opening a pipe waits for its other end.
        FutureTask<Object> reader = new FutureTask<>(() -> {
            try (InputStream in = Files.newInputStream(pipe)) {
                return in.read();
            }
        });
        Thread.ofPlatform().daemon().start(reader);

        try (MockBroker mock = MockBroker.start()) {
            mock.record(pipe);
            mock.record(intact);
            reader.get(1, TimeUnit.MINUTES);
            try (KafkaConnection client = KafkaConnection.open(mock.address())) {
                client.send(new MetadataRequestBuilder().build()).join();
            }

            String message = String.valueOf(
                    assertThrows(UncheckedIOException.class, mock::close).getMessage());
            assertTrue(message.startsWith("The recording " + pipe + " is incomplete: "), message);
        }

        try (RecordingReader recording = new RecordingReader(Files.newInputStream(intact))) {
            assertEquals(
                    ApiKeys.API_VERSIONS, recording.next().orElseThrow().id().apiKey());
            assertEquals(ApiKeys.METADATA, recording.next().orElseThrow().id().apiKey());
        }
    }

    @Test
    void anEarlierRecordingIsKept() throws IOException {
        Path earlier = Files.writeString(folder.resolve("earlier"), "earlier content");

        try (KafkaServer server = KafkaServer.start()) {
            assertEquals(
                    "Cannot write " + earlier + ": the file is not empty; name another file, or delete it first",
                    assertThrows(UncheckedIOException.class, () -> server.record(earlier))
                            .getMessage());
        }
        assertEquals("earlier content", Files.readString(earlier));
    }

    @Test
    void recordsOnAFileSystemWithoutPermissions() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("all.zip"), Map.of("create", "true"))) {
            Path file = zip.getPath("traffic.wirecord");
            try (KafkaServer server = KafkaServer.start()) {
                server.record(file);
            }

            assertTrue(RecordingReader.isRecording(Files.readAllBytes(file)));
        }
    }

    @Test
    void aFileThatCannotBeWrittenIsNamed() {
        try (KafkaServer server = KafkaServer.start()) {
            Path missing = folder.resolve("missing").resolve("said.wirecord");
            UncheckedIOException refusal = assertThrows(UncheckedIOException.class, () -> server.record(missing));
            assertTrue(refusal.toString().contains("Cannot write " + missing), refusal::toString);
        }
    }
}
