package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Confirms a new constant or case with one annotation, for all messages that have its type. */
@Tag("slow")
class NewConstantsTest extends AdviceFixture {

    private static final JavaFileObject MESSAGES = source("shop.Messages", """
            class Messages {
                @KafkaMessage(apiKey = 1001) record FindRequest(Status status, List<Status> others) {}
                @KafkaMessage(apiKey = 1001) record FindResponse(java.util.Optional<Status> status) {}
                @KafkaMessage(apiKey = 1002) record CountResponse(java.util.Map<String, Status> statuses) {}
            }
            """);

    private static JavaFileObject status(String declaration) {
        return source("shop.Status", declaration.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            enum Status { NEW%s }                                                          | , %s WAITING
            enum Status { NEW%s }                                                          | , %s @KafkaName('held') WAITING
            enum Status { @KafkaCode(0) NEW%s }                                            | , %s @KafkaCode(1) WAITING
            sealed interface Status { @KafkaCode(0) record New() implements Status {} %s } | %s @KafkaCode(1) record Waiting() implements Status {}
            """)
    void oneErrorAdvisesOneAnnotation(String type, String constant) throws IOException {
        assertCompiles(clean("-proc:only"), MESSAGES, status(type.formatted("")));
        JavaFileObject unconfirmed = status(type.formatted(constant.formatted("")));

        List<String> errors = errors(clean("-proc:only").compile(MESSAGES, unconfirmed));
        assertEquals(1, errors.size(), errors.toString());
        assertTrue(errors.getFirst().contains("Status.java"), errors.getFirst());
        String annotation = Page.matches("`([^`]+)`", errors.getFirst()).getFirst();

        assertCompiles(clean("-proc:only"), MESSAGES, status(type.formatted(constant.formatted(annotation))));
        assertCompiles(clean("-proc:only", "-Awirecord.lock.mode=check"), MESSAGES, unconfirmed);
    }

    @Test
    void anAnnotationOnTheEnumOrAnotherConstantConfirmsNothing() throws IOException {
        String type = "@SuppressWarnings('wirecord') enum Status { @SuppressWarnings('wirecord') NEW%s }";
        assertCompiles(clean("-proc:only"), MESSAGES, status(type.formatted("")));

        assertRejected("[LockNameNew] WAITING", clean("-proc:only"), MESSAGES, status(type.formatted(", WAITING")));
    }

    @Test
    void aConstantOfALibraryIsConfirmedInTheLock() throws IOException {
        JavaFileObject order =
                withAnnotation("@KafkaMessage(apiKey = 1001, name = 'OrderRequest')", "Status status", "");
        assertCompiles(clean().with(library("NEW")), order);
        Workspace library = library("NEW, WAITING");

        String error = errors(clean().with(library).compile(order)).getFirst();
        assertFalse(error.contains("@SuppressWarnings"), error);
        editLock("\"NEW\"\n", "\"NEW\"\n    " + Page.matches("`([^`]+)`", error).getFirst() + "\n");

        assertCompiles(clean().with(library), order);
    }

    private Workspace library(String constants) throws IOException {
        Workspace library = new Workspace(Files.createTempDirectory(folder, "library"));
        assertCompiles(library, status("public enum Status { " + constants + " }"));
        return library;
    }
}
