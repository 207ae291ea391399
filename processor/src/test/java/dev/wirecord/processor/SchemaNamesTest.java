package dev.wirecord.processor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.RoundTrips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The classes of a package of schemas have names that follow from those of its messages. */
class SchemaNamesTest {

    @TempDir
    private Path folder;

    /** Messages in the order of their files, and their classes. */
    @ParameterizedTest
    @CsvSource({
        "Gate GateIndex,   Gate GateBuilder GateCodec GateCodecProvider GateIndex GateIndexBuilder GateIndexCodec",
        "Door GateCodecProvider, Door DoorBuilder DoorCodec DoorCodecProvider"
                + " GateCodecProvider GateCodecProviderBuilder GateCodecProviderCodec",
        "Gate GateBuilder, Gate GateBuilder GateBuilderMessage GateBuilderMessageBuilder GateBuilderMessageCodec"
                + " GateCodec GateCodecProvider",
        "GateBuilder Gate, Gate GateBuilder GateBuilderMessage GateBuilderMessageBuilder GateBuilderMessageCodec"
                + " GateCodec GateCodecProvider",
        "GateCodecProvider Gate, Gate GateBuilder GateCodec"
                + " GateCodecProvider GateCodecProviderBuilder GateCodecProviderCodec GateCodecProviderCodecProvider",
        "gate Gate, Gate GateBuilder GateCodec GateCodecProvider GateMessage GateMessageBuilder GateMessageCodec"
    })
    void theRecordGivesWay(String messages, String classes) throws IOException {
        int number = 0;
        for (String message : messages.split(" ", -1)) {
            Files.writeString(
                    folder.resolve(number++ + ".json"),
                    "{\"type\": \"data\", \"name\": \"" + message
                            + "\", \"validVersions\": \"0\", \"flexibleVersions\": \"none\"}");
        }
        Compilation compilation = Compilations.compile(
                List.of("-Awirecord.schemas=" + folder),
                List.of(JavaFileObjects.forSourceString(
                        "org.example.package-info", "@dev.wirecord.annotation.KafkaSchemas package org.example;")));
        RoundTrips.run(compilation);
        assertEquals(
                classes,
                compilation.generatedFiles().stream()
                        .filter(file -> file.getKind() == JavaFileObject.Kind.SOURCE)
                        .map(file ->
                                Path.of(file.getName()).getFileName().toString().replace(".java", ""))
                        .sorted()
                        .collect(Collectors.joining(" ")));
    }
}
