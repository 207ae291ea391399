package dev.wirecord.entity;

import dev.wirecord.plan.FieldPlan;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What has been removed from a request, or from one of its elements.
 *
 * @param arrays the arrays that have elements, and whose elements can fail separately
 */
record SplitStruct(SplitPlan plan, List<SplitArray> arrays) {

    boolean isEmptied() {
        return arrays.stream().allMatch(SplitArray::isEmptied);
    }

    /** Returns the array whose counterpart is a field of the response, if there is one. */
    @Nullable SplitArray arrayFor(FieldPlan results) {
        for (SplitArray array : arrays) {
            if (array.slot.results().equals(results)) {
                return array;
            }
        }
        return null;
    }

    /** An array of the request, and the elements that its counterpart in the response will lack. */
    static final class SplitArray {

        // The ints of one error: its index in the client's request, and the range of its response element.
        private static final int INDEX = 0;
        private static final int START = 1;
        private static final int END = 2;
        private static final int STRIDE = 3;

        final SplitPlan.Slot slot;

        /**
         * The elements that are forwarded in part, by the encoded key of their response element. The keys are strings, because
         * a hash map can sort those if a client makes their hash codes collide.
         */
        final Map<String, SplitStruct> nested = new HashMap<>();

        /** The number of elements in the client's request. */
        private final int size;

        private int[] errors = new int[STRIDE];
        private int errorCount;

        SplitArray(SplitPlan.Slot slot, int size) {
            this.slot = slot;
            this.size = size;
        }

        void addError(int index, int start, int end) {
            int at = STRIDE * errorCount++;
            if (at == errors.length) {
                errors = Arrays.copyOf(errors, STRIDE * Math.min(size, 2 * errorCount));
            }
            errors[at + INDEX] = index;
            errors[at + START] = start;
            errors[at + END] = end;
        }

        int errorCount() {
            return errorCount;
        }

        int index(int error) {
            return errors[STRIDE * error + INDEX];
        }

        int start(int error) {
            return errors[STRIDE * error + START];
        }

        int end(int error) {
            return errors[STRIDE * error + END];
        }

        boolean isEmptied() {
            return errorCount == size;
        }
    }
}
