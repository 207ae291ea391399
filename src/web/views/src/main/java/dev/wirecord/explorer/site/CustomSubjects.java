package dev.wirecord.explorer.site;

import dev.wirecord.net.internal.release.Releases;
import dev.wirecord.schema.MessageSchema;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells the pages of custom messages from Kafka's, in a site that has both. */
final class CustomSubjects {

    private final Set<String> customNames;

    CustomSubjects(Set<String> customNames) {
        this.customNames = customNames;
    }

    /** Returns whether any message of a subject is custom. */
    boolean contains(Subject subject) {
        return !customMessages(subject).isEmpty();
    }

    /** Returns the subjects that have only Kafka's messages. */
    List<Subject> excludeFrom(List<Subject> subjects) {
        return subjects.stream().filter(subject -> !contains(subject)).toList();
    }

    /** Returns whether a subject has a custom message with one of Kafka's API keys. */
    boolean isReplacement(Subject subject) {
        return replacedApi(subject).isPresent();
    }

    /** Returns the notice for the pages of a replacement, or an empty string for any other subject. */
    String notice(Subject subject) {
        List<String> names = customMessages(subject);
        return replacedApi(subject)
                .map(api -> String.join(" and ", names)
                        + (names.size() == 1
                                ? " is your message, not Kafka's. It has"
                                : " are your messages, not Kafka's. They have")
                        + " the API key of Kafka's " + api + ".")
                .orElse("");
    }

    private Optional<String> replacedApi(Subject subject) {
        if (!subject.isFramed() || !contains(subject)) {
            return Optional.empty();
        }
        return Releases.apis().stream()
                .filter(api -> Releases.hasApi(api, subject.apiKey()))
                .findFirst();
    }

    private List<String> customMessages(Subject subject) {
        return subject.messages().stream()
                .map(MessageSchema::name)
                .filter(customNames::contains)
                .toList();
    }
}
