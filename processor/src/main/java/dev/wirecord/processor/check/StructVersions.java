package dev.wirecord.processor.check;

import static java.util.Objects.requireNonNull;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.Ranges;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The versions in which the records of a message occur, and what the ranges of their fields mean there. A common struct
 * that is used after its last version stays as it was in that, as in Kafka's generator.
 */
final class StructVersions {

    private final Versions message;
    private final Map<StructDeclaration, Versions> reached = new HashMap<>();

    StructVersions(MessageDeclaration declaration) {
        message = Ranges.read(declaration.versions()).orElse(Versions.NONE);
        reach(declaration.body(), message);
    }

    /**
     * The versions in which a record occurs: those of the message, and of every field on the way. One on several ways has
     * the range that spans them.
     */
    @Nullable Versions of(StructDeclaration struct) {
        return reached.get(struct);
    }

    /** What a range of a field of that record stands for. */
    Versions range(StructDeclaration struct, Versions written) {
        Versions own = Ranges.read(struct.versions()).orElse(Versions.ALL);
        boolean goesOn = struct.common() && requireNonNull(reached.get(struct)).highest() > own.highest();
        if (!goesOn || written.isNone() || written.highest() < own.highest()) {
            return written;
        }
        // What begins after the struct's last version never comes. A tag needs a range that says so, and not "none".
        return Versions.from(written.lowest() > own.highest() ? message.highest() + 1 : written.lowest());
    }

    /** The versions of a field, all where nothing readable was written. */
    Versions range(StructDeclaration struct, Located<String> written) {
        return range(struct, Ranges.read(written).orElse(Versions.ALL));
    }

    private void reach(StructDeclaration struct, Versions way) {
        Versions before = reached.getOrDefault(struct, Versions.NONE);
        Versions now = span(before, way);
        if (reached.containsKey(struct) && now.equals(before)) {
            return;
        }
        reached.put(struct, now);
        for (FieldDeclaration field : struct.fields()) {
            if (field.struct() != null) {
                reach(field.struct(), now.intersect(range(struct, field.versions())));
            }
        }
    }

    private static Versions span(Versions one, Versions other) {
        if (one.isNone() || other.isNone()) {
            return one.isNone() ? other : one;
        }
        return Versions.range(Math.min(one.lowest(), other.lowest()), Math.max(one.highest(), other.highest()));
    }
}
