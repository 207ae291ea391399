package dev.wirecord.entity;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.SplitStruct.SplitArray;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.plan.ArrayBounds;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.StructPlan;
import dev.wirecord.rejection.ErrorMarker;
import dev.wirecord.rejection.ErrorPlaces;
import dev.wirecord.rejection.NamedParts;
import dev.wirecord.rejection.RequiredValues;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.StructSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Removes the denied entities from a request. Each takes the innermost array element with it for which the response has an
 * element with an error code.
 */
final class RequestSplitter {

    /** A struct of the request, with the response struct that corresponds to it. */
    record Scope(StructPlan plan, int start, int end, FieldValues values, StructSchema response) {}

    /** An array of the request whose elements can fail separately. */
    private record Slot(String name, ArrayBounds bounds, FieldSchema responseField) {}

    private final FrameCursor frame;
    private final Denials denials;
    private final ErrorPlaces places;
    private final NamedParts parts;
    private final int version;

    RequestSplitter(MessagePlan request, FrameCursor frame, Denials denials) {
        this.frame = frame;
        this.denials = denials;
        this.version = request.version();
        this.places = ErrorPlaces.inElementsOnly(version);
        this.parts = new NamedParts(request.schema(), places);
    }

    /** Returns the error of the whole struct, if it has a denied entity that no smaller element can take the blame for. */
    Optional<KafkaError> errorOf(Scope scope) {
        List<Slot> slots = slots(scope);
        slots.sort(Comparator.comparingInt(slot -> slot.bounds().start(0)));
        int from = scope.start();
        for (Slot slot : slots) {
            Optional<KafkaError> before = first(from, slot.bounds().start(0));
            if (before.isPresent()) {
                return before;
            }
            from = slot.bounds().start(slot.bounds().count());
        }
        return first(from, scope.end());
    }

    private Optional<KafkaError> first(int start, int end) {
        return Optional.ofNullable(denials.between(start, end).firstEntry()).map(Map.Entry::getValue);
    }

    /** Splits a struct that has no {@linkplain #errorOf error} of its own. */
    SplitStruct split(Scope scope) {
        Map<String, Object> remaining = new LinkedHashMap<>(scope.values().fields());
        List<SplitArray> arrays = new ArrayList<>();
        for (Slot slot : slots(scope)) {
            List<Object> kept = new ArrayList<>();
            arrays.add(split(scope, slot, kept));
            remaining.put(slot.name(), kept);
        }
        return new SplitStruct(new FieldValues(remaining, scope.values().unknownTags()), arrays);
    }

    private SplitArray split(Scope scope, Slot slot, List<Object> kept) {
        StructSchema result = Objects.requireNonNull(slot.responseField().struct());
        FieldSchema source =
                Objects.requireNonNull(scope.plan().field(slot.name())).schema();
        FieldType type = ((ArrayType) source.type()).element();
        List<?> elements = (List<?>) scope.values().get(slot.name());
        String key = parts.keyField(result);
        Map<Integer, FieldValues> errors = new HashMap<>();
        Map<@Nullable Object, SplitStruct> nested = new HashMap<>();
        for (int i = 0; i < elements.size(); i++) {
            Object element = elements.get(i);
            int start = slot.bounds().start(i);
            int end = slot.bounds().start(i + 1);
            Optional<KafkaError> denial = first(start, end);
            if (denial.isEmpty()) {
                kept.add(element);
                continue;
            }
            FieldValues blank = parts.element(result, type, element);
            StructPlan plan = slot.bounds().element();
            Scope inner = plan == null ? null : new Scope(plan, start, end, (FieldValues) element, result);
            Optional<KafkaError> error = inner == null ? denial : errorOf(inner);
            if (error.isPresent()) {
                FieldValues marked = new ErrorMarker(places, error.get().code()).markElement(result, blank);
                errors.put(i, new RequiredValues(version).complete(result, marked));
            } else {
                SplitStruct part = split(Objects.requireNonNull(inner));
                nested.put(blank.get(key), part);
                kept.add(part.remaining());
            }
        }
        return new SplitArray(slot.responseField().name(), key, elements.size(), errors, nested);
    }

    private List<Slot> slots(Scope scope) {
        Map<String, Slot> slots = new LinkedHashMap<>();
        for (FieldSchema field : scope.response().fields()) {
            parts.source(field, scope.plan().schema(), scope.values()).ifPresent(name -> {
                ArrayBounds bounds = ArrayBounds.find(frame, scope.start(), scope.plan(), name);
                if (bounds != null) {
                    slots.putIfAbsent(name, new Slot(name, bounds, field));
                }
            });
        }
        return new ArrayList<>(slots.values());
    }
}
