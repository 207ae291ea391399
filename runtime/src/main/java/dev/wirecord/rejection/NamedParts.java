package dev.wirecord.rejection;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the elements in which a response has its errors: one for each topic, partition, group or the like that the request
 * names. An array of the response belongs to the request's array of the same name, or else to its first.
 */
public final class NamedParts {

    // ApiKeys is in a package that depends on this one.
    private static final int ALTER_REPLICA_LOG_DIRS = 34;
    private static final int DESCRIBE_LOG_DIRS = 35;
    private static final int ALTER_USER_SCRAM_CREDENTIALS = 51;

    /** For requests where the rule finds the wrong array: the right ones, each as the path to it. */
    private static final Map<Integer, List<List<String>>> SOURCES = Map.of(
            ALTER_REPLICA_LOG_DIRS,
            List.of(List.of("Dirs", "Topics")),
            ALTER_USER_SCRAM_CREDENTIALS,
            List.of(List.of("Deletions"), List.of("Upsertions")),
            // The response lists log directories, of which the request names none.
            DESCRIBE_LOG_DIRS,
            List.of());

    private static final Long UNKNOWN_OFFSET = -1L;

    private final MessageSchema request;
    private final ErrorPlaces places;

    public NamedParts(MessageSchema request, ErrorPlaces places) {
        this.request = request;
        this.places = places;
    }

    /** The values of a response that has its elements, as far as errors need them, but no codes yet. */
    public FieldValues answer(StructSchema response, FieldValues asked) {
        return struct(places.inElements() ? parts(response, new RequestPart(request.body(), asked)) : Map.of());
    }

    /**
     * Finds the array of a request struct for each of whose elements a field of the response has one with an error code.
     *
     * @return the name of that array; empty if there is not exactly one
     */
    public Optional<String> source(FieldSchema responseField, StructSchema struct, FieldValues values) {
        if (!(responseField.type() instanceof ArrayType) || !places.leadsToCode(responseField)) {
            return Optional.empty();
        }
        List<List<String>> sources = sources(responseField, new RequestPart(struct, values));
        return sources.size() == 1 && sources.get(0).size() == 1
                ? Optional.of(sources.get(0).get(0))
                : Optional.empty();
    }

    /** Creates the response element for one element of a request, without codes. */
    public FieldValues element(StructSchema struct, FieldType requestType, Object requestElement) {
        return part(struct, new RequestPart(requestType, requestElement), true);
    }

    /** Returns the name of the field that identifies a response element, or "" if it has none. */
    public String keyField(StructSchema struct) {
        return struct.fields().stream()
                .filter(field -> places.isData(field) && !places.leadsToCode(field))
                .map(FieldSchema::name)
                .findFirst()
                .orElse("");
    }

    private Map<String, Object> parts(StructSchema response, RequestPart asked) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (FieldSchema field : response.fields()) {
            StructSchema struct = field.struct();
            if (struct != null && places.leadsToCode(field)) {
                boolean isArray = field.type() instanceof ArrayType;
                fields.put(
                        field.name(),
                        isArray
                                ? elements(field, struct, asked)
                                : part(struct, asked, !FieldHints.isMapEntry(response)));
            }
        }
        return fields;
    }

    private List<FieldValues> elements(FieldSchema array, StructSchema struct, RequestPart asked) {
        List<List<String>> sources = sources(array, asked);
        if (sources.isEmpty()) {
            return List.of(part(struct, RequestPart.UNNAMED, true));
        }
        Stream<FieldValues> elements =
                sources.stream().flatMap(path -> follow(path, asked)).map(part -> part(struct, part, true));
        // What two arrays of the request name is answered once.
        return (sources.size() > 1 ? elements.distinct() : elements).toList();
    }

    private List<List<String>> sources(FieldSchema array, RequestPart asked) {
        List<List<String>> exceptions = asked.type() == request.body() ? SOURCES.get(request.apiKey()) : null;
        return exceptions == null
                ? asked.arrayLike(array.name()).stream().map(List::of).toList()
                : exceptions;
    }

    private static Stream<RequestPart> follow(List<String> path, RequestPart from) {
        Stream<RequestPart> parts = Stream.of(from);
        for (String array : path) {
            parts = parts.flatMap(part -> part.elements(array));
        }
        return parts;
    }

    /** Creates one struct. Its first field identifies the request's part, except in a map value, where the key does. */
    private FieldValues part(StructSchema struct, RequestPart named, boolean startsWithId) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        boolean isFirst = startsWithId;
        for (FieldSchema field : struct.fields()) {
            if (places.isData(field) && !places.leadsToCode(field)) {
                fillIn(fields, field, named, isFirst);
                isFirst = false;
            }
        }
        if (!places.hasCode(struct)) {
            fields.putAll(parts(struct, named));
        }
        return struct(fields);
    }

    private void fillIn(Map<String, @Nullable Object> fields, FieldSchema field, RequestPart named, boolean isFirst) {
        if (field.type() == ScalarType.RECORDS) {
            // The default is null, for which librdkafka refuses the whole response.
            fields.put(field.name(), ByteBuffer.allocate(0));
        } else if (isOffset(field)) {
            fields.put(field.name(), UNKNOWN_OFFSET);
        } else {
            named.copyTo(fields, field, isFirst);
            if (fields.get(field.name()) == null && !places.isNullable(field)) {
                fields.remove(field.name());
            }
        }
    }

    private static boolean isOffset(FieldSchema field) {
        return field.type() == ScalarType.INT64
                && !LogicalType.is(field, Kind.TIME_NANOS)
                && (field.name().endsWith("Offset") || field.name().endsWith("Watermark"));
    }

    private static FieldValues struct(Map<String, @Nullable Object> fields) {
        return new FieldValues(fields, Collections.emptySortedMap());
    }
}
