package dev.wirecord.processor.declaration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves the {@code after} attributes of a record's retired fields. */
public final class RetiredPositions {

    private RetiredPositions() {}

    /** Returns the components with each retired field at its position. Those without a valid one come last. */
    static List<FieldDeclaration> merge(StructDeclaration struct) {
        if (struct.retired().isEmpty()) {
            return struct.components();
        }
        List<FieldDeclaration> fields = placed(struct);
        struct.retired().stream().filter(field -> !fields.contains(field)).forEach(fields::add);
        return fields;
    }

    /** Returns whether the {@code after} attributes lead from a retired field to a component or to the start. */
    public static boolean isPlaced(FieldDeclaration retired, StructDeclaration struct) {
        return placed(struct).contains(retired);
    }

    /** Returns the field that {@code after} names. An untagged component wins over a retired field of the same name. */
    public static Optional<FieldDeclaration> predecessor(FieldDeclaration retired, StructDeclaration struct) {
        String name = retired.after().value();
        return Stream.concat(
                        Stream.concat(struct.components().stream(), struct.retired().stream())
                                .filter(field -> field.component().equals(name)),
                        struct.retired().stream()
                                .filter(field -> field.component().endsWith("." + name)))
                .min(Comparator.comparing(field -> !field.hasPosition()));
    }

    private static List<FieldDeclaration> placed(StructDeclaration struct) {
        Map<String, List<FieldDeclaration>> followers = new HashMap<>();
        for (FieldDeclaration field : struct.retired()) {
            Optional.ofNullable(field.after().value())
                    .flatMap(name -> name.isEmpty()
                            ? Optional.of("")
                            : predecessor(field, struct).map(FieldDeclaration::component))
                    .ifPresent(before -> followers
                            .computeIfAbsent(before, any -> new ArrayList<>())
                            .add(field));
        }
        List<FieldDeclaration> fields = new ArrayList<>();
        addWithFollowers(followers.getOrDefault("", List.of()), followers, fields);
        addWithFollowers(struct.components(), followers, fields);
        return fields;
    }

    private static void addWithFollowers(
            List<FieldDeclaration> added,
            Map<String, List<FieldDeclaration>> followers,
            List<FieldDeclaration> fields) {
        for (FieldDeclaration field : added) {
            fields.add(field);
            addWithFollowers(followers.getOrDefault(field.component(), List.of()), followers, fields);
        }
    }
}
