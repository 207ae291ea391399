package dev.wirecord.processor.lock;

import dev.wirecord.processor.conversion.AdapterNames;
import dev.wirecord.processor.declaration.ConstantSources;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the declarations on which {@code @SuppressWarnings("wirecord")} confirms an edit that the lock would reject. One
 * annotation confirms the edit for all messages.
 */
final class Confirmations {

    /** Accepts no annotation, so that a review lists each edit that its author has confirmed. */
    static final Confirmations NONE = new Confirmations(null, _ -> false);

    private final @Nullable ConstantSources sources;
    private final Predicate<SourceAnchor> isInLibrary;

    Confirmations(@Nullable ConstantSources sources, Predicate<SourceAnchor> isInLibrary) {
        this.sources = sources;
        this.isInLibrary = isInLibrary;
    }

    /** Returns whether the declaration itself has the annotation. One on its type is older, and so confirms nothing. */
    boolean isConfirmed(SourceAnchor declaration) {
        return sources != null && SourceAnchor.isSuppressed(declaration.element());
    }

    /**
     * Returns the declaration that confirms an edit of a field: the field itself or, if that is in a library, the nearest
     * declaration of this module that contains it. Returns empty for Kotlin and for a schema file, which have no such
     * annotation that the processor can see.
     */
    Optional<SourceAnchor> findField(StructSite owner, SourceAnchor field) {
        FieldSite parent = owner.scope().parent();
        if (parent != null && isInLibrary.test(field)) {
            return findField(parent.owner(), parent.anchor());
        }
        SourceAnchor target = isInLibrary.test(field) ? owner.declaration().anchor() : field;
        return Optional.of(target).filter(each -> !each.isInKotlin() && owner.syntax() == AdviceSyntax.JAVA);
    }

    /** Returns the position of a field's constant or case by its stored name; empty if it cannot be annotated. */
    Optional<SourceAnchor> findConstant(FieldSite site, String storedName) {
        ConstantSources lookup = sources;
        if (lookup == null) {
            return Optional.empty();
        }
        return site.constantsType().flatMap(type -> lookup.find(type.name(), javaName(site, storedName)));
    }

    /** Returns the advice that confirms an edit. The annotation must go afterwards, or it confirms later edits too. */
    static String advise(SourceAnchor declaration) {
        return "write `@SuppressWarnings(\"wirecord\")` on "
                + declaration.element().getSimpleName() + ", and remove it once wire.lock has the edit";
    }

    /** Undoes {@code @KafkaName}. The value of an optional and the key of a map are converted by the field that holds them. */
    private static String javaName(FieldSite site, String storedName) {
        String renamed = AdapterNames.renamedConstants(
                        site.pair().declaration().type().conversion())
                .get(storedName);
        FieldSite holder = site.scope().holder();
        return renamed != null ? renamed : holder == null ? storedName : javaName(holder, storedName);
    }
}
