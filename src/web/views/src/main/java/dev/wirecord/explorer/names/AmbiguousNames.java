package dev.wirecord.explorer.names;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.explorer.facts.CustomNames;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Rejects a name that several messages of a registry have. */
public final class AmbiguousNames {

    private AmbiguousNames() {}

    /**
     * Checks that at most one message has a name.
     *
     * @throws UnknownApiException if several have it; the error lists their classes and API keys
     */
    public static void check(CodecRegistry registry, String name) {
        List<CodecEntry> named = named(registry, name);
        if (named.size() > 1) {
            boolean hasKeys = named.stream().anyMatch(MessageNames::isOfApi);
            throw new UnknownApiException(
                    describe(named) + ". Select one by its " + (hasKeys ? "API key or " : "") + "class name");
        }
    }

    /**
     * Checks that all names are unique, because the pages' files, links and forms identify a message by its name.
     *
     * @throws UnknownApiException if two messages have the same name
     */
    public static void checkForPages(CodecRegistry registry) {
        Set<String> names = new HashSet<>();
        for (CodecEntry entry : registry.entries()) {
            if (!names.add(entry.name())) {
                List<CodecEntry> named = named(registry, entry.name());
                long custom = named.stream()
                        .filter(other -> !CustomNames.isKafkaClass(other.recordName()))
                        .count();
                throw new UnknownApiException(describe(named)
                        + ". Pages need unique names: set another \"name\" in your annotation or schema file"
                        + (custom == 1 ? ", or omit Kafka's pages with \"wirecord site --custom-only\"" : ""));
            }
        }
    }

    private static List<CodecEntry> named(CodecRegistry registry, String name) {
        return registry.entries().stream()
                .filter(entry -> entry.name().equals(name))
                .toList();
    }

    private static String describe(List<CodecEntry> named) {
        return "more than one message is named " + named.get(0).name() + ": "
                + named.stream().map(AmbiguousNames::classAndKey).collect(Collectors.joining(" and "));
    }

    private static String classAndKey(CodecEntry entry) {
        String className = entry.recordName().replace('$', '.');
        return MessageNames.isOfApi(entry) ? className + " (API key " + entry.apiKey() + ")" : className;
    }
}
