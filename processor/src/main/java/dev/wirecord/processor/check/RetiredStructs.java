package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.StructDeclaration;
import java.util.HashSet;
import java.util.Set;

/**
 * Names the second struct that a record needs in a schema if live and retired fields use it with different types. That
 * happens if it contains an {@linkplain UnsignedTimeCheck unsigned time}.
 */
final class RetiredStructs {

    private final Set<StructDeclaration> live;
    private final Set<String> names = new HashSet<>();

    RetiredStructs(StructDeclaration root) {
        live = new HashSet<>(Structs.live(root));
        Structs.of(root).forEach(struct -> names.add(struct.name().value()));
    }

    boolean isAlsoLive(StructDeclaration struct) {
        return live.contains(struct);
    }

    /** Returns an unused name for the struct of the retired fields. */
    String claimName(StructDeclaration struct) {
        String base = struct.name().value() + "Retired";
        String name = base;
        for (int i = 2; isTaken(name); i++) {
            name = base + i;
        }
        names.add(name);
        return name;
    }

    /** Compares only the start of each name, because Kafka's generator appends suffixes to get its class names. */
    private boolean isTaken(String name) {
        return names.stream().anyMatch(other -> other.regionMatches(/* ignoreCase= */ true, 0, name, 0, name.length()));
    }
}
