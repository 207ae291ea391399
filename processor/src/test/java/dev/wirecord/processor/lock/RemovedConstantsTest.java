package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.MessageCodec;
import java.io.IOException;
import java.util.HexFormat;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the removal of a constant from an {@code OpenEnum}, whose code or name stays reserved. */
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
        assertRejected("wrap the enum in `OpenEnum<...>`", clean(), order("0", "S s", "enum S " + after));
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
}
