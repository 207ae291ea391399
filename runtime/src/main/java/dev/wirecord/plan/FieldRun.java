package dev.wirecord.plan;

import dev.wirecord.schema.ScalarType;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive fields of a struct, compiled for skipping. This is the hot loop of every walk: fixed-size fields merge
 * into gaps, and short compact lengths and empty tag sections are handled inline. Everything else, including every
 * error, goes through {@link FieldPlan#skip}.
 */
final class FieldRun {

    private static final int MAX_SHORTCUT_LIMIT = 1 << 30;

    /** A variable-size field and the fixed-size bytes before it. */
    private static final class Hop {

        final int gap;
        final FieldPlan field;

        /** A first byte of 1 means empty and 0 means null. This is the lowest that is valid, or 2 if neither is. */
        final int lowestEmpty;

        /** The bytes per unit of the compact length, or 0 if the length does not give the size. */
        final int unit;

        final boolean isPayload;

        Hop(int gap, FieldPlan field) {
            boolean hasCompactLength = field.isCompact && (field.isArray || field.struct == null);
            this.gap = gap;
            this.field = field;
            this.lowestEmpty = !hasCompactLength ? 2 : field.isNullable ? 0 : 1;
            this.unit = !hasCompactLength ? 0 : field.isArray ? Math.max(field.valueSize, 0) : 1;
            this.isPayload = unit == 1 && !field.isArray && field.schema.type() != ScalarType.STRING;
        }
    }

    private final StructPlan struct;
    private final Hop[] hops;
    private final int lastGap;
    private final boolean includesTagSection;

    /** Compiles the positional fields from index {@code from} up to, but excluding, {@code to}. */
    FieldRun(StructPlan struct, int from, int to, boolean includesTagSection) {
        List<Hop> found = new ArrayList<>();
        int gap = 0;
        for (FieldPlan field : struct.positional.subList(from, to)) {
            if (!field.isArray && field.valueSize >= 0) {
                gap += field.valueSize;
            } else {
                found.add(new Hop(gap, field));
                gap = 0;
            }
        }
        this.struct = struct;
        this.hops = found.toArray(new Hop[0]);
        this.lastGap = gap;
        this.includesTagSection = includesTagSection;
    }

    void skip(FrameCursor in) {
        skip(in, 1);
    }

    /** Skips the run a number of times, as in an array of structs. */
    void skip(FrameCursor in, int times) {
        if (hops.length == 0 && !includesTagSection) {
            in.skip(times, lastGap);
        } else {
            skipVariableSize(in, times);
        }
    }

    private void skipVariableSize(FrameCursor in, int times) {
        // In a larger frame the position could overflow, so no shortcut applies there, and the cursor reads each field.
        int limit = in.limit() <= MAX_SHORTCUT_LIMIT ? in.limit() : Integer.MIN_VALUE;
        // This may pass the limit by a few fields. Every read checks it first, and seek reports it.
        int at = in.position();
        for (int i = 0; i < times; i++) {
            for (Hop hop : hops) {
                at += hop.gap;
                int first = at < limit ? in.get(at) : Byte.MIN_VALUE;
                if (first > 1 && hop.unit != 0) {
                    at += 1 + (first - 1) * hop.unit;
                } else if (first <= 1 && first >= hop.lowestEmpty) {
                    at++;
                } else if (first < 0 && hop.isPayload && at + 1 < limit && in.get(at + 1) > 0) {
                    int length = ((first & 0x7f) | in.get(at + 1) << 7) - 1;
                    in.notePayload(length);
                    at += 2 + length;
                } else {
                    in.seek(at);
                    hop.field.skip(in);
                    at = in.position();
                }
            }
            at += lastGap;
            if (includesTagSection) {
                if (at < limit && in.get(at) == 0) {
                    at++;
                } else {
                    in.seek(at);
                    struct.skipTagSection(in);
                    at = in.position();
                }
            }
        }
        in.seek(at);
    }
}
