package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.schema.Versions;

/**
 * A locked field in its context. Fields of synthetic structs have no source, so their diagnostics refer to the record
 * component that contains them.
 *
 * @param retired whether the field is retired, or inside a retired field
 */
record FieldSite(FieldPair pair, StructScope scope, boolean retired) {

    /** Returns this field if the user declared it, and otherwise the nearest declared field that contains it. */
    FieldSite component() {
        FieldSite holder = scope.holder();
        return holder == null ? this : holder.component();
    }

    /** Returns the field's name in diagnostics, such as "the key of counts". */
    String label() {
        FieldSite holder = scope.holder();
        String name = pair.declaration().component();
        return holder == null ? name : "the " + name + " of " + holder.label();
    }

    SourceAnchor anchor() {
        return component().pair.declaration().anchor();
    }

    String path() {
        return scope.path() + "." + pair.locked().name();
    }

    /** Returns the locked versions in which the field exists. */
    Versions versions() {
        return scope.versions().intersect(pair.locked().versions());
    }

    boolean isSynthetic() {
        return scope.holder() != null;
    }

    boolean isMapKey() {
        return isSynthetic() && pair.declaration().mapKey().value();
    }

    /** Returns whether the field is retired or a locked version can omit it, so that its default affects the bytes or their meaning. */
    boolean usesDefault() {
        return scope.omittable()
                || releasedFacts().retired()
                || !pair.locked().positional().contains(scope.versions());
    }

    /** Returns the locked facts. A lock without them is assumed to match the declaration. */
    JavaFacts releasedFacts() {
        return (scope.format() >= 2 ? pair.locked() : pair.now()).facts();
    }

    /** Returns the scope of the field's struct. */
    StructScope members() {
        JavaFacts facts = releasedFacts();
        boolean opaque = scope.opaque() || (scope.keepsTags() && pair.locked().hasTag());
        return new StructScope(
                path(),
                versions(),
                retired,
                usesDefault() && !pair.locked().isEmptyByDefault(),
                pair.declaration().struct().synthetic() ? this : null,
                facts.container() == JavaFacts.Container.SET ? this : scope.set(),
                scope.format(),
                opaque || facts.keepsTags(),
                opaque);
    }
}
