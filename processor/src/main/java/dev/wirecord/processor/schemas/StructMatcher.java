package dev.wirecord.processor.schemas;

import com.palantir.javapoet.ClassName;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.schema.Versions;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the struct of a message that each released record continues: through the fields that have it, or else by name. A
 * struct may continue several records, if the schema has merged them.
 */
final class StructMatcher {

    /**
     * A released record and the struct that it now stands for.
     *
     * @param shared the versions in which both releases have the struct
     * @param fields the released fields by the components of the current ones
     */
    record Match(
            StructDeclaration released,
            StructDeclaration current,
            Versions shared,
            Map<String, FieldDeclaration> fields) {}

    private final Map<ClassName, Match> byReleased = new LinkedHashMap<>();
    private final Map<ClassName, Match> byCurrent = new HashMap<>();

    /** Matches the structs of two releases of a message. */
    void match(MessageDeclaration released, MessageDeclaration current) {
        Versions shared = Versions.parse(released.versions().value())
                .intersect(Versions.parse(current.versions().value()));
        match(released.body(), current.body(), shared);
        Map<String, StructDeclaration> named = new HashMap<>();
        nested(released.body()).forEach(struct -> named.put(struct.name().value(), struct));
        for (StructDeclaration struct : nested(current.body())) {
            StructDeclaration old = named.get(struct.name().value());
            if (old != null && !byReleased.containsKey(old.className()) && !byCurrent.containsKey(struct.className())) {
                match(old, struct, Versions.NONE);
            }
        }
    }

    private void match(StructDeclaration released, StructDeclaration current, Versions shared) {
        Match match = new Match(released, current, shared, FieldMatcher.match(released, current, shared));
        byReleased.put(released.className(), match);
        byCurrent.putIfAbsent(current.className(), match);
        for (FieldDeclaration field : current.fields()) {
            FieldDeclaration old = match.fields.get(field.component());
            if (old == null || old.struct() == null) {
                continue;
            }
            Match known = byReleased.get(old.struct().className());
            if (known == null) {
                Versions both = FieldMatcher.versions(old).intersect(FieldMatcher.versions(field));
                match(old.struct(), field.struct(), shared.intersect(both));
            } else if (!known.current.className().equals(field.struct().className())) {
                // The schema has split a common struct, and one record cannot stand for both parts.
                match.fields.remove(field.component());
            }
        }
    }

    /** Returns the matches of all released records whose structs still exist. */
    Collection<Match> matches() {
        return byReleased.values();
    }

    /** Returns the match of a released record. One whose struct was deleted continues itself. */
    Match ofReleased(StructDeclaration released) {
        Match match = byReleased.get(released.className());
        return match != null
                ? match
                : new Match(
                        released,
                        released,
                        Versions.NONE,
                        released.fields().stream()
                                .collect(Collectors.toMap(FieldDeclaration::component, field -> field)));
    }

    /** Returns the first released record that a struct continues, or empty if the struct is new. */
    Optional<StructDeclaration> predecessor(StructDeclaration current) {
        return Optional.ofNullable(byCurrent.get(current.className())).map(Match::released);
    }

    /** Returns whether a match is the first one of a current struct. */
    boolean isFirst(Match match) {
        Match first = byCurrent.get(match.current.className());
        return first != null && first.released.className().equals(match.released.className());
    }

    /** Returns the structs inside a struct, each once and before those inside it. */
    static Collection<StructDeclaration> nested(StructDeclaration struct) {
        Map<ClassName, StructDeclaration> found = new LinkedHashMap<>();
        collect(struct, found);
        return found.values();
    }

    private static void collect(StructDeclaration struct, Map<ClassName, StructDeclaration> found) {
        for (FieldDeclaration field : struct.fields()) {
            if (field.struct() != null && found.putIfAbsent(field.struct().className(), field.struct()) == null) {
                collect(field.struct(), found);
            }
        }
    }
}
