package dev.wirecord.serde;

import dev.wirecord.oracle.broker.SharedBroker;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link ClientPrograms} against a real broker, with the oldest and the newest supported Kafka release. */
@Tag("slow")
class ClientsTest {

    @ParameterizedTest
    @CsvSource({
        "3.9, produceAndConsume", "3.9, skipAForeignRecord", "3.9, restoreAStateStore",
        "4.4, produceAndConsume", "4.4, skipAForeignRecord", "4.4, restoreAStateStore"
    })
    void programPasses(String release, String program, @TempDir Path stateDirectory) throws Exception {
        String bootstrapServers = SharedBroker.get().bootstrapServers();
        KafkaRelease.run(
                release,
                ClientPrograms.class,
                programs -> programs.getMethod(program)
                        .invoke(programs.getConstructor(String.class, String.class, Path.class)
                                .newInstance(bootstrapServers, release, stateDirectory)));
    }
}
