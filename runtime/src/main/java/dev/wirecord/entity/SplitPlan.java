package dev.wirecord.entity;

import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.StructPlan;
import dev.wirecord.rejection.ErrorPlaces;
import dev.wirecord.rejection.ErrorTemplate;
import dev.wirecord.rejection.NamedParts;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The arrays of a request struct whose elements can fail separately, because the response has an element with an error code
 * for each.
 *
 * @param slots the arrays in wire order
 */
record SplitPlan(StructPlan request, StructPlan response, List<Slot> slots) {

    /**
     * An array of the request, and its counterpart in the response.
     *
     * @param error the response element for a rejected element
     * @param key the field that identifies a response element, if there is one
     * @param inner the plan for the elements, if they are structs
     */
    record Slot(
            FieldPlan array,
            FieldPlan results,
            ErrorTemplate error,
            @Nullable FieldPlan key,
            @Nullable SplitPlan inner) {}

    private static final Comparator<Slot> WIRE_ORDER =
            Comparator.comparingLong(slot -> slot.array().index() >= 0
                    ? slot.array().index()
                    : (long) Integer.MAX_VALUE + slot.array().schema().tag());

    /** Returns the cached plan for the bodies of a request and its response. */
    static SplitPlan of(MessagePlan request, MessagePlan response) {
        NamedParts parts = new NamedParts(request, response, ErrorPlaces.inElementsOnly(request.version()));
        return response.derive(request, SplitPlan.class, () -> compile(parts, request.body(), response.body()));
    }

    private static SplitPlan compile(NamedParts parts, StructPlan request, StructPlan response) {
        Map<FieldPlan, Slot> slots = new LinkedHashMap<>();
        for (FieldPlan results : response.fields()) {
            parts.source(results, request).ifPresent(array -> {
                StructPlan result = Objects.requireNonNull(results.struct());
                SplitPlan inner = array.struct() == null ? null : compile(parts, array.struct(), result);
                slots.putIfAbsent(
                        array, new Slot(array, results, parts.element(result, array), parts.keyField(result), inner));
            });
        }
        return new SplitPlan(
                request, response, slots.values().stream().sorted(WIRE_ORDER).toList());
    }
}
