package dev.wirecord.processor.lock;

import dev.wirecord.processor.conversion.AdapterNames;
import dev.wirecord.processor.declaration.ConstantSources;
import dev.wirecord.processor.declaration.MessageAnnotations;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds what confirms an edit that the lock would reject. That is {@code @SuppressWarnings("wirecord")} on the declaration or,
 * for a Kotlin class or a schema file, in which the processor cannot see that annotation, a comment in the lock. Either confirms
 * the edit for all messages.
 */
final class Confirmations {

    /** Starts a comment of the lock that confirms an edit. The qualified name of the field follows. */
    static final String COMMENT = "# confirm ";

    /** Accepts nothing, so that a review lists each edit that its author has confirmed. */
    static final Confirmations NONE = new Confirmations(null, _ -> false, Set.of());

    private final @Nullable ConstantSources sources;
    private final Predicate<SourceAnchor> isInLibrary;
    private final Set<String> commented;
    private final Set<String> usedComments = new HashSet<>();

    /** Creates the confirmations of one compilation; {@code commented} has the fields that comments of the lock name. */
    Confirmations(@Nullable ConstantSources sources, Predicate<SourceAnchor> isInLibrary, Set<String> commented) {
        this.sources = sources;
        this.isInLibrary = isInLibrary;
        this.commented = commented;
    }

    /** Returns whether the declaration itself is confirmed. An annotation on its type is older, and so confirms nothing. */
    boolean isConfirmed(SourceAnchor declaration) {
        if (canAnnotate(declaration)) {
            return sources != null && SourceAnchor.isSuppressed(declaration.element());
        }
        boolean isCommented = commented.contains(declaration.qualifiedName());
        if (isCommented) {
            usedComments.add(declaration.qualifiedName());
        }
        return isCommented;
    }

    /** Returns whether the comment with a field's name has confirmed an edit in this compilation. */
    boolean hasUsedComment(String field) {
        return usedComments.contains(field);
    }

    /**
     * Returns the declaration that confirms an edit of a field: the field itself or, if that is in a library, the nearest
     * declaration of this module that contains it.
     */
    SourceAnchor findField(StructSite owner, SourceAnchor field) {
        FieldSite parent = owner.scope().parent();
        if (!canAnnotate(field) || !isInLibrary.test(field)) {
            return field;
        }
        return parent == null ? owner.declaration().anchor() : findField(parent.owner(), parent.anchor());
    }

    private static boolean canAnnotate(SourceAnchor declaration) {
        return !declaration.isInKotlin()
                && MessageAnnotations.importedMessage(declaration).isEmpty();
    }

    /** Returns the position of a field's constant or case by its stored name; empty if it cannot be annotated. */
    Optional<SourceAnchor> findConstant(FieldSite site, String storedName) {
        ConstantSources lookup = sources;
        if (lookup == null) {
            return Optional.empty();
        }
        return site.constantsType().flatMap(type -> lookup.find(type.name(), javaName(site, storedName)));
    }

    /** Returns the advice that confirms an edit. An annotation must go afterwards, or it confirms later edits too. */
    static String advise(SourceAnchor declaration) {
        return canAnnotate(declaration)
                ? "write `@SuppressWarnings(\"wirecord\")` on "
                        + declaration.element().getSimpleName() + ", and remove it once wire.lock has the edit"
                : "add the line `" + COMMENT + declaration.qualifiedName()
                        + "` at the end of wire.lock; the build that records the edit removes it";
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
