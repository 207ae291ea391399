package org.example.frontend;

import static org.junit.jupiter.api.Assertions.*;

import java.nio.file.*;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.*;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The front end stops when its storage fails, but survives running out of file descriptors. */
class FailureTest {
    @TempDir
    private Path directory;

    @Test
    void anExceptionInTheSyncHookStopsTheProcess() throws Exception {
        try (var broker = new FrontEndProcess(directory, FaultyFrontEnd.class, "-DfailSyncAbove=5000")) {
            var producer = producer(broker);
            var sent = producer.send(new ProducerRecord<>("orders", "x".repeat(5000)));

            FrontEndProcess.await("the end of the process", () -> !broker.isAlive());

            assertTrue(broker.output().contains("cannot be written: java.lang.IllegalStateException"), broker.output());
            assertFalse(sent.isDone());
            producer.close(Duration.ZERO);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*-1.log", "state.log"})
    void aMissingLogStopsTheStart(String glob) throws Exception {
        try (var broker = new FrontEndProcess(directory, Main.class)) {
            try (var producer = producer(broker)) {
                producer.send(new ProducerRecord<>("orders", 1, null, "value")).get();
            }
            broker.close();
            Path log;
            try (var logs = Files.newDirectoryStream(directory.resolve("data"), glob)) {
                log = logs.iterator().next();
            }
            Files.delete(log);

            assertThrows(AssertionError.class, broker::killAndRestart);

            assertTrue(broker.output().contains(log + " is missing; restore it from a backup"), broker.output());
            assertFalse(Files.exists(log));
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aFailedTopicCreationReleasesItsFiles() throws Exception {
        var launcher = List.of("sh", "-c", "ulimit -n 100 && exec \"$@\"", "sh");
        // The young generation is large, because a garbage collection would close leaked files.
        try (var broker = new FrontEndProcess(launcher, directory, Main.class, "-Xmn100m");
                var admin = Admin.create(broker.config())) {
            var large = admin.createTopics(List.of(new NewTopic("large", 200, (short) 1)));
            var failure = assertThrows(ExecutionException.class, large.all()::get);
            assertInstanceOf(KafkaStorageException.class, failure.getCause());

            var small = admin.createTopics(List.of(new NewTopic("small", 10, (short) 1)));
            small.all().get();

            try (var files = Files.list(directory.resolve("data"))) {
                assertEquals(
                        10, files.filter(file -> !file.endsWith("state.log")).count());
            }
        }
    }

    @Test
    void theTimeZoneIsLoadedBeforeTheFirstLogMessage() throws Exception {
        try (var broker =
                new FrontEndProcess(directory, Main.class, "-Duser.timezone=Europe/Paris", "-verbose:class")) {
            assertTrue(broker.output().contains("java.time.zone.TzdbZoneRulesProvider"));
        }
    }

    private static KafkaProducer<String, String> producer(FrontEndProcess broker) {
        return new KafkaProducer<>(broker.config(), new StringSerializer(), new StringSerializer());
    }
}
