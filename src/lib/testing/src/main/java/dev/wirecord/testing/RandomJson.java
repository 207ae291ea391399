package dev.wirecord.testing;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.testing.random.Chance;
import java.util.List;
import java.util.StringJoiner;

/** Generates the text of {@code AsJson} values. It is canonical, so that a codec writes the same bytes back. */
final class RandomJson {

    private static final int MAX_DEPTH = 3;
    private static final List<String> SORTED_KEYS = List.of("", "Name", "id", "\u00e4");
    private static final List<String> SCALARS = List.of(
            "true",
            "false",
            "\"\"",
            "\"text\"",
            "\"\\\"\\\\\\n\u20ac\"",
            "0.5",
            "19.90",
            "-4294967296",
            "18446744073709551616");

    private final Chance chance;

    RandomJson(Chance chance) {
        this.chance = chance;
    }

    String next(Kind kind, boolean edgeCases) {
        if (kind == Kind.JSON_ARRAY) {
            return edgeCases ? array(0) : "[" + chance.below(100) + "]";
        }
        if (!edgeCases) {
            // Has no null, which a constructor that calls Map.copyOf would reject.
            return "{\"id\":" + chance.below(100) + "}";
        }
        if (kind == Kind.JSON_OBJECT) {
            return object(0);
        }
        return kind == Kind.JSON_NON_NULL ? nonNull(0) : nullable(0);
    }

    private String nullable(int depth) {
        return chance.permille(100) ? "null" : nonNull(depth);
    }

    private String nonNull(int depth) {
        if (depth == MAX_DEPTH || chance.permille(500)) {
            return chance.of(SCALARS);
        }
        return chance.permille(500) ? object(depth) : array(depth);
    }

    private String object(int depth) {
        StringJoiner members = new StringJoiner(",", "{", "}");
        for (String key : SORTED_KEYS) {
            if (chance.permille(400)) {
                members.add("\"" + key + "\":" + nullable(depth + 1));
            }
        }
        return members.toString();
    }

    private String array(int depth) {
        StringJoiner elements = new StringJoiner(",", "[", "]");
        for (int left = chance.below(3); left > 0; left--) {
            elements.add(nullable(depth + 1));
        }
        return elements.toString();
    }
}
