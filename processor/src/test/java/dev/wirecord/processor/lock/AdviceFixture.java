package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.processor.lock.EditedOrder.Kind;
import java.io.IOException;
import java.util.List;
import javax.tools.JavaFileObject;

/** Extracts the advice from errors, applies it, and passes values between the resulting releases. */
abstract class AdviceFixture extends OrderFixture {

    /** Returns the first advice, which for a deleted field extends to the edit that discards its values. */
    static String firstAlternative(String error) {
        return error.replaceFirst(
                "\\. (In (stored values|old messages),|If (?!you need its|another field replaces it|its values may|new versions may|\\w+ no longer set)).*",
                "");
    }

    static String alternative(String condition, String error) {
        assertTrue(error.contains(condition), error);
        return firstAlternative(error.substring(error.indexOf(condition)));
    }

    String error(Kind kind, String components) throws IOException {
        return error(new EditedOrder(kind, components));
    }

    String error(EditedOrder order) throws IOException {
        return errors(clean("-proc:only").compile(order.file())).get(0);
    }

    static List<String> errors(String log) {
        List<String> errors =
                log.lines().filter(line -> line.contains("error: [")).toList();
        assertFalse(errors.isEmpty(), log);
        return errors;
    }

    static Object create(MessageCodec<Object> codec, Object... components) throws ReflectiveOperationException {
        return codec.recordType().getConstructors()[0].newInstance(components);
    }

    /** Encodes a value in the highest version that both releases have, and decodes it with the reader. */
    static Object pass(Object value, MessageCodec<Object> writer, MessageCodec<Object> reader) {
        int version = writer.versions().intersect(reader.versions()).highest();
        return reader.decodeWithVersion(writer.encodeWithVersion(value, version));
    }

    MessageCodec<Object> follow(Kind kind, String components, String advice) throws IOException {
        EditedOrder order = new EditedOrder(kind, components);
        order.paste(advice);
        return compile(order.file());
    }

    MessageCodec<Object> compile(JavaFileObject... sources) throws IOException {
        return compile("error:|warning:", sources);
    }

    MessageCodec<Object> compile(String forbidden, JavaFileObject... sources) throws IOException {
        Workspace workspace = clean();
        String log = workspace.compile(sources);
        assertFalse(log.matches("(?s).*(" + forbidden + ").*"), log);
        return codec(workspace);
    }
}
