package dev.wirecord.explorer.inspect;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads fields that may be absent, because a version lacks them or the frame is truncated. */
public final class Fields {

    /** A message of which nothing could be decoded. */
    public static final FieldValues NONE = new FieldValues(Map.of(), new TreeMap<>());

    private Fields() {}

    /** Returns an integer field of any width, or {@code absent}. */
    public static long number(FieldValues struct, String field, long absent) {
        return struct.get(field) instanceof Number number ? number.longValue() : absent;
    }

    /** Returns a string field; an empty string if it is null or absent. */
    public static String string(FieldValues struct, String field) {
        return struct.get(field) instanceof String string ? string : "";
    }

    /** Returns the elements of an array of structs; none if it is null or absent. */
    public static List<FieldValues> structs(FieldValues struct, String field) {
        List<FieldValues> structs = new ArrayList<>();
        if (struct.get(field) instanceof List<?> elements) {
            for (Object element : elements) {
                if (element instanceof FieldValues values) {
                    structs.add(values);
                }
            }
        }
        return structs;
    }

    /** Returns the elements of an array of int32; none if it is null or absent. */
    public static List<Integer> integers(FieldValues struct, String field) {
        return struct.get(field) instanceof List<?> elements
                ? elements.stream()
                        .filter(Integer.class::isInstance)
                        .map(Integer.class::cast)
                        .toList()
                : List.of();
    }

    /** Returns the field {@code Records}; no batches if it is null or absent. */
    public static Records records(FieldValues partition) {
        return partition.get("Records") instanceof ByteBuffer bytes ? Records.viewOf(bytes) : Records.EMPTY;
    }

    /** Returns the partition index, which Produce and Fetch name differently. */
    public static int partition(FieldValues partition) {
        return (int) number(partition, partition.has("Index") ? "Index" : "PartitionIndex", -1);
    }
}
