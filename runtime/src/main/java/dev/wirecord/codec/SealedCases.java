package dev.wirecord.codec;

import dev.wirecord.io.Output;
import dev.wirecord.type.TaggedFields;
import java.util.Arrays;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps the classes of a sealed interface to their codes, and checks that a value has exactly one case. Generated code
 * uses this class; programs do not need it. Immutable and thread-safe.
 */
@SuppressWarnings("exports") // callers do not need JSpecify
public final class SealedCases {

    private final String struct;
    private final Class<?> type;
    private final IdentityHashMap<Class<?>, Integer> codes;

    private final int[] sortedCodes;

    private SealedCases(String struct, Class<?> type, int[] sortedCodes, Class<?>[] cases) {
        this.sortedCodes = sortedCodes;
        this.struct = struct;
        this.type = type;
        // A sparse table, because each collision is a branch that depends on the case.
        this.codes = new IdentityHashMap<>(4 * cases.length);
        for (int i = 0; i < cases.length; i++) {
            codes.put(cases[i], sortedCodes[i]);
        }
    }

    /**
     * Creates the table of a sealed interface.
     *
     * @param struct the name of its struct in the schema
     * @param cases its classes, in the order of their codes
     */
    public static SealedCases of(String struct, Class<?> type, Class<?>... cases) {
        int[] codes = new int[cases.length];
        Arrays.setAll(codes, index -> index);
        return new SealedCases(struct, type, codes, cases);
    }

    /**
     * Creates the table of a sealed interface whose codes have gaps.
     *
     * @param codes the codes of {@code cases}, in ascending order
     */
    public static SealedCases of(String struct, Class<?> type, int[] codes, Class<?>... cases) {
        return new SealedCases(struct, type, codes.clone(), cases);
    }

    /** Returns whether a case has this code. */
    public boolean hasCode(int code) {
        return Arrays.binarySearch(sortedCodes, code) >= 0;
    }

    /** Returns the code of a value's class, or -1 if it has none or the value is null. */
    public int codeOf(@Nullable Object value) {
        Integer code = value == null ? null : codes.get(value.getClass());
        return code == null ? -1 : code;
    }

    /** Creates the exception for a value that is about to be written, and that has no code or is a null element. */
    public RuntimeException noCode(@Nullable Object value) {
        return rejected(
                value == null
                        ? ConversionException.nullElement()
                        : new IllegalArgumentException(
                                value.getClass().getName() + " has no code and cannot be written"));
    }

    /** Writes the content of a {@code @KafkaUnknown} record, and returns the index after it. */
    public int putUnknown(Output out, int at, TaggedFields unknown) {
        requireOne(unknown.size());
        int code = unknown.iterator().next().tag();
        // A range of known tags that covers the code rejects it.
        return unknown.put(out, out.putUnsignedVarint(at, 1), hasCode(code) ? code + 1 : 0);
    }

    /** Checks the number of known and unknown cases that have been read. */
    public void requireOne(int count) {
        if (count != 1) {
            throw rejected(new IllegalArgumentException(
                    type.getSimpleName() + " must have exactly one case, but had " + count));
        }
    }

    /** Creates the exception for an unknown case that has been read, if the interface has no record for it. */
    public RuntimeException unknownCode(TaggedFields unknown) {
        return rejected(new IllegalArgumentException("unknown " + type.getSimpleName() + " code "
                + unknown.iterator().next().tag()));
    }

    private RuntimeException rejected(RuntimeException cause) {
        return ConversionException.inField(struct, "", cause);
    }
}
