package dev.wirecord.processor.schemas;

import com.palantir.javapoet.ClassName;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.ReleaseProblem;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Carries the Java API of a package's messages from one release of the schemas to the next. */
public final class ReleasedMessages {

    private ReleasedMessages() {}

    /**
     * Returns the current messages with their released API, followed by the released ones that were deleted.
     *
     * @param released the result for the previous release; empty for the first
     * @param current messages in which the checks found no problem
     * @param keepsBuilderMethods whether a new field gets a suffix if it has the name of a builder method
     */
    public static List<ImportedMessage> upgrade(
            List<ImportedMessage> released,
            List<MessageDeclaration> current,
            boolean keepsBuilderMethods,
            Diagnostics diagnostics) {
        Map<ClassName, ImportedMessage> unmatched = new LinkedHashMap<>();
        released.forEach(message -> unmatched.put(message.declaration().body().className(), message));
        Map<ClassName, ImportedMessage> matches = new HashMap<>();
        match(
                current,
                message -> message.apiKey().value() < 0
                        ? ""
                        : message.type().value() + " " + message.apiKey().value(),
                unmatched,
                matches);
        match(current, message -> message.body().name().value(), unmatched, matches);

        Set<String> releasedClasses = RecordNames.classes(
                released.stream().map(ImportedMessage::declaration).toList());
        Set<String> allClasses = RecordNames.classes(current);
        allClasses.addAll(releasedClasses);
        List<ImportedMessage> upgraded = new ArrayList<>();
        for (MessageDeclaration message : current) {
            ClassName name = message.body().className();
            ImportedMessage old = matches.get(name);
            if (old == null) {
                boolean clashes = RecordNames.classes(List.of(message)).stream().anyMatch(releasedClasses::contains);
                ClassName free = clashes ? name.peerClass(RecordNames.another(name.simpleName(), allClasses)) : name;
                upgraded.add(MessageUpgrade.first(message, free, diagnostics));
            } else if (isRetired(message) && !isRetired(old.declaration())) {
                // A retired message has no codec and no builder, so it counts as deleted.
                upgraded.add(deleted(old, diagnostics));
            } else {
                upgraded.add(MessageUpgrade.next(
                        old, draftOf(old.declaration(), released), message, keepsBuilderMethods, diagnostics));
            }
        }
        unmatched.values().forEach(old -> upgraded.add(deleted(old, diagnostics)));
        return upgraded;
    }

    /** Returns the versions of a released message that were drafts. Those of a response are its request's. */
    private static Versions draftOf(MessageDeclaration message, List<ImportedMessage> release) {
        boolean isResponse = message.type().value() == MessageType.RESPONSE;
        return release.stream()
                .map(ImportedMessage::declaration)
                .filter(request -> request.latestVersionUnstable().value() && !isRetired(request))
                .filter(request -> isResponse
                        ? request.apiKey().value().equals(message.apiKey().value())
                        : request.body().className().equals(message.body().className()))
                .map(request ->
                        Versions.from(Versions.parse(request.versions().value()).highest()))
                .findFirst()
                .orElse(Versions.NONE);
    }

    private static ImportedMessage deleted(ImportedMessage released, Diagnostics diagnostics) {
        Located<String> name = released.declaration().body().name();
        if (!released.deleted()) {
            diagnostics.report(name.anchor(), ReleaseProblem.RELEASED_MESSAGE_REMOVED, name.value());
        }
        return new ImportedMessage(released.declaration(), released.members(), true);
    }

    /** Moves each unmatched released message to the unmatched current one with the same identity, if that is not empty. */
    private static void match(
            List<MessageDeclaration> current,
            Function<MessageDeclaration, String> identity,
            Map<ClassName, ImportedMessage> unmatched,
            Map<ClassName, ImportedMessage> matches) {
        Map<String, ImportedMessage> candidates = new HashMap<>();
        unmatched.values().forEach(message -> candidates.put(identity.apply(message.declaration()), message));
        candidates.remove("");
        for (MessageDeclaration message : current) {
            ImportedMessage old = candidates.get(identity.apply(message));
            if (old != null && matches.putIfAbsent(message.body().className(), old) == null) {
                candidates.remove(identity.apply(message));
                unmatched.remove(old.declaration().body().className());
            }
        }
    }

    private static boolean isRetired(MessageDeclaration message) {
        return message.versions().value().equals("none");
    }
}
