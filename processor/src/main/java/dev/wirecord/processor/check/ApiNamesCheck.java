package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.schema.MessageType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Notes messages of different APIs that have one name, as {@code Stock.Request} and {@code Price.Request} do by default. */
public final class ApiNamesCheck {

    private ApiNamesCheck() {}

    /** Reports a note at each request or response whose name another API has too. */
    public static void check(List<MessageDeclaration> messages, Diagnostics diagnostics) {
        Map<String, List<MessageDeclaration>> byName = messages.stream()
                .filter(message -> message.type().value() == MessageType.REQUEST
                        || message.type().value() == MessageType.RESPONSE)
                .collect(Collectors.groupingBy(ApiNamesCheck::name, LinkedHashMap::new, Collectors.toList()));
        for (List<MessageDeclaration> sharing : byName.values()) {
            // The record of an imported schema cannot be edited, or have its note suppressed.
            sharing.stream()
                    .filter(message -> !message.isImported())
                    .forEach(message -> sharing.stream()
                            .filter(other -> !other.apiKey()
                                    .value()
                                    .equals(message.apiKey().value()))
                            .findFirst()
                            .ifPresent(other -> diagnostics.report(
                                    message.body().name().anchor(),
                                    Problem.API_NAME_SHARED,
                                    name(message),
                                    other.body().className().canonicalName(),
                                    suggestion(message, sharing, byName.keySet()))));
        }
    }

    /** Returns the name after as many enclosing types and packages as make it unique, or else after the API key. */
    private static String suggestion(MessageDeclaration message, List<MessageDeclaration> sharing, Set<String> taken) {
        for (int count = 1; count <= qualifiers(message).size(); count++) {
            int length = count;
            String name = qualified(message, length);
            long uses = sharing.stream()
                    .filter(other -> qualified(other, length).equals(name))
                    .count();
            if (uses == 1 && !taken.contains(name)) {
                return name;
            }
        }
        return "Api" + message.apiKey().value() + name(message);
    }

    private static String qualified(MessageDeclaration message, int count) {
        List<String> qualifiers = qualifiers(message);
        return qualifiers.stream()
                .skip(Math.max(0, qualifiers.size() - count))
                .map(part -> Character.toUpperCase(part.charAt(0)) + part.substring(1))
                .collect(Collectors.joining("", "", name(message)));
    }

    private static List<String> qualifiers(MessageDeclaration message) {
        List<String> parts = List.of(message.body().className().canonicalName().split("\\.", -1));
        return parts.subList(0, parts.size() - 1);
    }

    private static String name(MessageDeclaration message) {
        return message.body().name().value();
    }
}
