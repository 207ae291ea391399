package org.example.meters;

import dev.wirecord.type.TaggedFields;
import java.util.List;
import java.util.Map;

/** The values that are stored in the directory {@code values}. */
public final class Examples {

    static final MeterRead READ = new MeterRead("m1", 900L, 10, List.of(5L, 8L), List.of(1, 2, 3));

    private Examples() {}

    public static Map<String, Object> byFileName() {
        return Map.of("read-v1", READ, "copy-v1", new Reading("m2", null, 1, TaggedFields.EMPTY));
    }
}
