package dev.wirecord.serde;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link InvoiceTopologies} on the oldest and the newest supported Kafka Streams. */
class TypeHeaderStreamsTest {

    static Stream<Arguments> topologies() {
        return Stream.of("3.9", "4.4")
                .flatMap(release -> Stream.of(InvoiceTopologies.class.getMethods())
                        .filter(method -> method.getDeclaringClass() == InvoiceTopologies.class)
                        .map(Method::getName)
                        .sorted()
                        .map(topology -> arguments(release, topology)));
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void everyOutputHasItsOwnHeader(String release, String topology, @TempDir Path stateDirectory) throws Exception {
        KafkaRelease.run(
                release,
                InvoiceTopologies.class,
                type -> type.getMethod(topology)
                        .invoke(type.getConstructor(Path.class).newInstance(stateDirectory)));
    }
}
