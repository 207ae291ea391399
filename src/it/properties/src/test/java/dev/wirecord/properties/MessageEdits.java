package dev.wirecord.properties;

import dev.wirecord.schema.Versions;
import java.util.Optional;

/** The {@link Edit}s of {@code @KafkaMessage}. An edit returns empty where it does not apply. */
final class MessageEdits {

    private MessageEdits() {}

    static Declaration addVersion(Declaration declaration) {
        Versions versions = declaration.versions();
        return declaration.withVersions(
                Versions.range(versions.lowest(), versions.highest() + 1), declaration.flexible());
    }

    static Optional<Declaration> addFlexibleVersion(StructSite site) {
        Declaration next = addVersion(site.declaration());
        return Optional.of(next.withVersions(next.versions(), Versions.from(site.newVersion())))
                .filter(edited -> site.declaration().flexible().isNone());
    }

    static Optional<Declaration> makeReleasedVersionFlexible(StructSite site) {
        Declaration declaration = site.declaration();
        int first = site.randomVersion(declaration.versions());
        return Optional.of(declaration.withVersions(declaration.versions(), Versions.from(first)))
                .filter(edited -> !declaration.flexible().contains(first));
    }
}
