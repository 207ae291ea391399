package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import java.io.IOException;
import java.util.HexFormat;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the removal of a constant. In an {@code OpenEnum}, its code or name stays reserved. */
@Tag("slow")
class RemovedConstantsTest extends OrderFixture {

    private static final String REMOVED = "[LockConstantRemoved] Constant B of s";

    private static JavaFileObject open(String constants) {
        return order("0", "OpenEnum<S> s", "enum S { " + constants + " }");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {#0 A, #1 B} | {#0 A} | 01   | unknown(1) | 1 = B reserved
            {A, B}       | {A}    | 0242 | unknown(B) | "B" reserved
            """)
    void storedValuesKeepTheirBytesAndTheConstantCanReturn(
            String before, String after, String stored, String decoded, String line) throws IOException {
        edit(order("0", "OpenEnum<S> s", "enum S " + before));

        MessageCodec<Object> codec = release(order("0", "OpenEnum<S> s", "enum S " + after), REMOVED);

        Object value = read(codec, "0000" + stored + "00");
        assertEquals("Order[s=" + decoded + "]", value.toString());
        assertEquals("0000" + stored + "00", HexFormat.of().formatHex(codec.encodeWithVersion(value, 0)));
        assertLockContains("    " + line + "\n");
        assertRejected("wrap the enum in an `OpenEnum`", clean(), order("0", "S s", "enum S " + after));
        edit(order("0", "OpenEnum<S> s", "enum S " + before));
        assertLockContains("    " + line.replace(" reserved", "") + "\n");
    }

    @Test
    void codeStaysReservedThroughOtherEdits() throws IOException {
        edit(open("#0 A, #1 B"));
        edit(open("#0 A"), REMOVED);
        edit(open("#0 A, #2 C"));
        edit(order("0", "byte s", ""), MEANING);

        assertRejected("[LockCodeReserved] D has code 1", clean(), open("#0 A, #1 D, #2 C"));
        assertRejected("Give it code 3", clean(), open("#0 A, #1 D, #2 C"));
        assertRejected("[LockCodeChanged] B in s is locked with code 1", clean(), open("#0 A, #2 C, #3 B"));
        assertRejected(
                "[LockCodeReserved] `absent` has code 1",
                clean(),
                order("0", "@(absent = '1') Optional<OpenEnum<S>> s", "enum S { #0 A, #2 C }"));
        edit(open("#0 A, #2 C, #3 D"));
    }

    @Test
    void renamingAConstantWithoutACodeIsStillAnError() throws IOException {
        edit(open("A, B"));

        assertRejected("compile once before you add other constants", clean(), open("A, C"));

        edit(open("A"), REMOVED);
        edit(open("A, C"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            S           | A, B                        | A, @KafkaUnknown B    | B | A, B, @KafkaUnknown U       | 0242
            S           | A, B                        | A, @KafkaUnknown U    | U | A, B, @KafkaUnknown U       | 0242
            S           | A, B, @KafkaUnknown U       | A, @KafkaUnknown B    | B | A, B, @KafkaUnknown U       | 0242
            S           | #0 A, #1 B                  | #0 A, @KafkaUnknown B | B | #0 A, #1 B, @KafkaUnknown U | 01
            List<S>     | #0 A, #1 B                  | #0 A, @KafkaUnknown B | B | #0 A, #1 B, @KafkaUnknown U | 0201
            Optional<S> | #0 A, #1 B                  | #0 A, @KafkaUnknown B | B | #0 A, #1 B, @KafkaUnknown U | 010100
            """)
    void aStoredConstantThatBecomesTheFallbackGetsTheAdviceToAddANewOne(
            String type, String released, String edited, String fallback, String advised, String stored)
            throws IOException {
        edit(order("0", type + " s", "enum S { " + released + " }"));

        assertRejected(
                "If it is now the fallback " + fallback + ", first move @KafkaUnknown to a new constant",
                clean(),
                order("0", type + " s", "enum S { " + edited + " }"));

        MessageCodec<Object> codec = release(order("0", type + " s", "enum S { " + advised + " }"));
        assertEquals("B", read(codec, "0000" + stored + "00").toString().replaceAll("Order\\[s=|Optional|\\W", ""));
    }

    @ParameterizedTest
    @CsvSource({"@KafkaEvent(byName = true), ''", "@KafkaEvent(byName = false), #1"})
    void aStoredCaseThatBecomesTheFallbackGetsTheSameAdvice(String annotation, String code) throws IOException {
        String sealed = "sealed interface S { " + code.replace('1', '0')
                + " record A() implements S {} %s record B(TaggedFields t) implements S {} %s }";
        edit(withAnnotation(annotation, "S s", sealed.formatted(code, "")));

        assertRejected(
                "If it is now the fallback B, first move @KafkaUnknown to a new record",
                clean(),
                withAnnotation(annotation, "S s", sealed.formatted("@KafkaUnknown", "")));

        edit(withAnnotation(
                annotation, "S s", sealed.formatted(code, "@KafkaUnknown record U(TaggedFields t) implements S {}")));
    }

    @Test
    void aConstantThatIsDeletedBesideAReleasedFallbackGetsNoAdviceAboutIt() throws IOException {
        edit(order("0", "S s", "enum S { A, B, @KafkaUnknown U }"));

        String error = clean().compile(order("0", "S s", "enum S { A, @KafkaUnknown U }"));

        assertTrue(error.contains("[LockNameRemoved]"), error);
        assertFalse(error.contains("fallback"), error);
    }
}
