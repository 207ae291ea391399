package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.net.MockBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An option that reads a file names the path if it gets a directory. */
@Timeout(60)
class DirectoryArgumentTest {

    private static MockBroker broker;

    @BeforeAll
    static void start() {
        broker = MockBroker.builder().start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "send BROKER ApiVersions --file",
                "send BROKER ApiVersions --command-config",
                "send BROKER ApiVersions --keystore",
                "send BROKER ApiVersions --truststore",
                "send BROKER ApiVersions --sasl PLAIN --user alice --password-file",
                "proxy BROKER --port 0 --command-config",
                "proxy BROKER --port 0 --truststore",
                "mock --port 0 --load",
                "mock --port 0 --keystore",
                "mock --port 0 --sasl-users",
                "encode ApiVersionsRequest --file"
            })
    void theErrorNamesTheDirectory(String command, @TempDir Path directory) {
        Stream<String> options =
                Stream.of(command.replace("BROKER", broker.address()).split(" "));
        Run run = Run.of(Stream.concat(options, Stream.of(directory.toString())).toArray(String[]::new));

        assertEquals(
                List.of("wirecord: " + directory + " must be a file, but is a directory"),
                run.expect(1).err().lines().toList());
    }
}
