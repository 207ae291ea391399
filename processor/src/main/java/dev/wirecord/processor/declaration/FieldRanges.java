package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.schema.Versions;

/**
 * The version ranges of a component, judged within the versions of its message.
 *
 * <p>Kafka's generator compares ranges in all versions. Ranges that conflict only outside the message are therefore
 * adjusted, so that the exported schema is valid. All others stay as written, and so do released schemas.
 */
final class FieldRanges {

    private final Versions message;
    private final Located<String> flexible;
    private final Located<String> tagged;
    private final Located<String> versions;
    private final boolean hasTag;

    FieldRanges(AnnotationReader field, Versions message, Versions messageFlexible) {
        this.message = message;
        this.hasTag = field.number("tag", -1).written();
        this.flexible = narrow(field.text("flexible", null), messageFlexible, message);
        Versions taggable = messageFlexible.intersect(Ranges.read(flexible).orElse(Versions.ALL));
        Located<String> declared = field.text("versions", "0+");
        this.tagged = narrow(
                field.text("tagged", null),
                taggable.intersect(Ranges.read(declared).orElse(Versions.ALL)),
                message);
        if (tagged.written()) {
            // As in Kafka's schemas, a field with `tagged` alone exists in just those versions.
            this.versions = declared.written() ? declared : tagged;
        } else {
            this.versions = hasTag ? narrow(declared, taggable, message) : declared;
        }
    }

    Located<String> versions() {
        return versions;
    }

    Located<String> tagged() {
        return tagged;
    }

    Located<String> flexible() {
        return flexible;
    }

    /** Returns whether a range has all of the message's versions in which the field exists. */
    boolean isCoveredBy(Located<String> range) {
        return covers(range, versions);
    }

    /**
     * Returns whether an event's field with this {@code nullable} range is null by default. Adding or dropping a version
     * must not change a default, so all versions from the first one of any event count.
     */
    boolean impliesNullDefault(Located<String> nullable) {
        Versions possible = Versions.from(Math.min(1, message.lowest()));
        return Ranges.read(versions)
                .flatMap(all ->
                        Ranges.read(nullable).filter(own -> !own.isNone() && own.contains(all.intersect(possible))))
                .isPresent();
    }

    /** Returns {@code nullable}, extended to the versions in which the field is tagged or null by default. */
    Located<String> nullable(Located<String> nullable, boolean isNullByDefault) {
        Located<String> required = isNullByDefault || !tagged.written() ? versions : tagged;
        if (!(isNullByDefault || hasTag) || !covers(nullable, required)) {
            return nullable;
        }
        Versions own = Ranges.read(nullable).orElseThrow();
        Versions other = Ranges.read(required).orElseThrow();
        return own.contains(other)
                ? nullable
                : replace(
                        nullable,
                        Versions.range(
                                Math.min(own.lowest(), other.lowest()), Math.max(own.highest(), other.highest())));
    }

    private boolean covers(Located<String> range, Located<String> required) {
        return Ranges.read(required)
                .map(all -> all.intersects(message) ? all.intersect(message) : all)
                .flatMap(occurring -> Ranges.read(range).filter(own -> own.contains(occurring)))
                .isPresent();
    }

    /** Starts a range at the message's first version, if it fits {@code limit} only from there on. */
    private static Located<String> narrow(Located<String> range, Versions limit, Versions message) {
        return Ranges.read(range)
                .filter(own -> !limit.contains(own))
                .map(own -> own.intersect(Versions.from(message.lowest())))
                .filter(rest -> !rest.isNone() && limit.contains(rest))
                .map(rest -> replace(range, rest))
                .orElse(range);
    }

    private static Located<String> replace(Located<String> range, Versions value) {
        return new Located<>(value.toString(), range.anchor(), range.written());
    }
}
