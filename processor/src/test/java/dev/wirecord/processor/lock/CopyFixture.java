package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;

/** A producer that exports {@code Event.json} under its own lock, and a consumer whose lock is {@link #lock}. */
abstract class CopyFixture extends LockFixture {

    private static final String IMPORTS =
            "import dev.wirecord.type.*; import java.math.*; import java.net.URI; import java.time.*; import java.util.*;\n";

    private static final Pattern RECORD =
            Pattern.compile("(?<!@KafkaRetired |@KafkaValue )(record \\w+\\()((?:[^()]|\\([^()]*\\))*)\\)");

    Path schemas() {
        return folder.resolve("schemas");
    }

    static JavaFileObject file(String name, String text) {
        return Sources.source(name, IMPORTS + text);
    }

    /** Releases the producer; {@code declaration} follows the annotation. */
    Workspace produce(String declaration) throws IOException {
        return produce(
                file("producer.Event", "@KafkaEvent(byName = true, dropsUnknownFields = true) public " + declaration));
    }

    Workspace produce(JavaFileObject source) throws IOException {
        Workspace producer = new Workspace(Files.createTempDirectory(folder, "producer"))
                .withOption("-Awirecord.lock=" + folder.resolve("producer.lock"))
                .withOption("-Awirecord.export=" + schemas());
        String log = producer.compile(source);
        assertFalse(log.contains("error:"), log);
        return producer;
    }

    /** Declares a copy, and adds {@code TaggedFields} to each of its records and classes that has none. */
    static JavaFileObject view(String declaration) {
        String records = RECORD.matcher(declaration)
                .replaceAll(each -> each.group().contains("TaggedFields")
                        ? "$0"
                        : "$1$2" + (each.group(2).isEmpty() ? "" : ", ") + "TaggedFields unknown)");
        return viewAsWritten(
                records.replaceAll("(class \\w+ \\{)(?![^}]*TaggedFields)", "$1 public TaggedFields unknown;"));
    }

    static JavaFileObject viewAsWritten(String declaration) {
        return file("consumer.View", "@KafkaEvent(byName = true, copyOf = \"Event.json\") public " + declaration);
    }

    Workspace consumer(String... options) throws IOException {
        return clean(options).withOption("-Awirecord.schemas=" + schemas());
    }

    /** Returns the errors and notes of the copy check and the lock, without their source lines. */
    static List<String> diagnostics(String log) {
        return log.lines()
                .filter(line ->
                        line.contains("error: ") || line.contains("Note: [Copy") || line.contains("Note: [Lock"))
                .map(line -> line.replaceFirst("^.*?(error|Note): ", ""))
                .toList();
    }

    @SuppressWarnings("unchecked") // it only gets values of its own loader
    static MessageCodec<Object> codec(ClassLoader loader, String name) throws ClassNotFoundException {
        return (MessageCodec<Object>) CodecRegistry.load(loader).codec(loader.loadClass(name));
    }
}
