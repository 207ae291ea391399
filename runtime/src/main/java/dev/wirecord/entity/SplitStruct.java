package dev.wirecord.entity;

import dev.wirecord.explain.FieldValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request, or one of its elements, from whose arrays the denied elements have been removed.
 *
 * @param remaining the values to forward
 * @param arrays the arrays whose elements can fail separately
 */
record SplitStruct(FieldValues remaining, List<SplitArray> arrays) {

    /**
     * An array of the request, and what its counterpart in the response lacks.
     *
     * @param responseField the name of the counterpart
     * @param keyField the name of the field that identifies a response element
     * @param size the number of elements in the client's request
     * @param errors the response elements for the removed elements, by their index in the client's request
     * @param nested the elements that are forwarded in part, by the key of their response element
     */
    record SplitArray(
            String responseField,
            String keyField,
            int size,
            Map<Integer, FieldValues> errors,
            Map<@Nullable Object, SplitStruct> nested) {

        boolean isEmptied() {
            return errors.size() == size;
        }

        private List<FieldValues> merge(List<?> received, boolean hasSession) {
            Map<@Nullable Object, SplitStruct> unmerged = new HashMap<>(nested);
            List<FieldValues> kept = new ArrayList<>();
            // To some brokers and versions an empty array means "all". Only a session adds elements legitimately.
            for (Object each : isEmptied() && !hasSession ? List.of() : received) {
                FieldValues element = (FieldValues) each;
                SplitStruct split = unmerged.remove(element.get(keyField));
                kept.add(split == null ? element : split.merge(element, hasSession));
            }
            // Each error takes the index of its request element, because results such as those of CreateAcls have no
            // key.
            List<FieldValues> merged = new ArrayList<>();
            Iterator<FieldValues> others = kept.iterator();
            for (int i = 0; i < size; i++) {
                FieldValues error = errors.get(i);
                if (error != null) {
                    merged.add(error);
                } else if (others.hasNext()) {
                    merged.add(others.next());
                }
            }
            others.forEachRemaining(merged::add);
            return merged;
        }
    }

    /** Returns the broker's response to the remaining request, completed with the errors. */
    FieldValues merge(FieldValues response, boolean hasSession) {
        Map<String, Object> fields = new LinkedHashMap<>(response.fields());
        for (SplitArray array : arrays) {
            List<?> received = response.get(array.responseField()) instanceof List<?> list ? list : List.of();
            fields.put(array.responseField(), array.merge(received, hasSession));
        }
        return new FieldValues(fields, response.unknownTags());
    }
}
