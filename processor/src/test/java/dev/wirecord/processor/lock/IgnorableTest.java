package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pastes the advice for {@code ignorable} in a response, and checks what old and new programs then read. */
@Tag("slow")
class IgnorableTest extends AdviceFixture {

    private static JavaFileObject response(String attributes, String components) {
        return withAnnotation(
                "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 1100, " + attributes + ", flexible = 'none')",
                components,
                "");
    }

    private Workspace unlocked() throws IOException {
        return new Workspace(Files.createTempDirectory(folder, "classes"));
    }

    /** Returns the code in the only error of a compilation, in the order of its advice. */
    private static List<String> advice(String id, Workspace workspace, JavaFileObject source) {
        List<String> errors = errors(workspace.compile(source));
        assertEquals(1, errors.size(), errors.toString());
        assertTrue(errors.get(0).contains("[" + id + "]"), errors.get(0));
        return Page.matches("`([^`]+ = [^`]+)`", errors.get(0));
    }

    @Test
    void theFirstAdviceForANewResponseFieldLetsOldClientsSucceed() throws Exception {
        MessageCodec<Object> old = release(response("versions = '0'", "long id"));
        String components = "long id, @(versions = '1+'%s) int fee";
        List<String> edits =
                advice("IgnorableUnstated", clean(), response("versions = '0-1'", components.formatted("")));

        MessageCodec<Object> next = release(response("versions = '0-1'", components.formatted(", " + edits.get(0))));

        assertEquals(create(old, 7L), pass(create(next, 7L, 30), next, old));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstAdviceForANewErrorFieldNeverTurnsAFailureIntoASuccess(boolean hasVersions) throws Exception {
        MessageCodec<Object> old = release(response("versions = '0'", "long id"));
        String component = hasVersions ? "@(versions = '1+'%s) KafkaError error" : "KafkaError error";
        String error = errors(clean().compile(response("versions = '0-1'", "long id, " + component.formatted(""))))
                .get(0);
        String edit = Page.matches("`([^`]+)`", error).get(0);

        MessageCodec<Object> next = release(
                response("versions = '0-1'", "long id, " + (hasVersions ? component.formatted(", " + edit) : edit)));

        Object failure = create(next, 0L, KafkaError.POLICY_VIOLATION);
        assertThrows(KafkaCodecException.class, () -> pass(failure, next, old));
    }

    @Test
    void aLockedResponseFieldNeedsAStatementOnlyToStopBeingIgnorable() throws IOException {
        String components = "long id, @(versions = '1+'%s) int fee";
        edit(response("versions = '0-1'", components.formatted(", ignorable = false")));
        edit(response("versions = '0-1'", components.formatted("")));
        edit(response("versions = '0-1'", components.formatted(", ignorable = true")));

        assertRejected("[IgnorableUnstated] fee", clean(), response("versions = '0-1'", components.formatted("")));
        edit(response("versions = '0-1'", components.formatted(", ignorable = false")));
    }

    @Test
    void onlyTheOutermostNewFieldOfAResponseNeedsAStatement() throws IOException {
        String log = clean().compile(withAnnotation(
                "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 1100, versions = '0-1', flexible = '0+')",
                "@(versions = '0') int ended, @(tag = 0) int tagged, @(versions = '1+') Fee fee",
                "record Fee(@(versions = '1+') int cents) {}"));

        assertEquals(List.of("fee"), Page.matches("IgnorableUnstated] (\\S+)", log));
    }

    @Test
    void aResponseConfirmsTheFieldOfALibrary() throws IOException {
        Workspace library = unlocked();
        assertCompiles(
                library,
                source(
                        "lib.Fee",
                        "@KafkaStruct public record Fee(int id, @KafkaField(versions = \"1+\") int cents) {}"));
        String annotation =
                "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 1100, versions = '0-1', flexible = 'none')";

        String error = errors(clean().with(library).compile(withAnnotation(annotation, "lib.Fee fee", "")))
                .get(0);

        String edit = Page.matches("`(@[^`]+)`", error).get(0);
        assertCompiles(clean().with(library), withAnnotation(edit + annotation, "lib.Fee fee", ""));
    }
}
