package dev.wirecord.explorer.schemafiles;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import java.util.List;
import java.util.stream.Stream;

/**
 * A custom API that has the API key of one of Kafka's.
 *
 * @param kafka the API of the catalog
 * @param custom the user's API, which may lack its request or its response
 */
record Replacement(Api kafka, Api custom) {

    /** Returns the Kafka messages that are replaced. An API of another name is unrelated, so it replaces both. */
    List<CodecEntry> replaced() {
        boolean isUnrelated = !custom.name().equals(kafka.name());
        return messages(kafka).stream()
                .filter(entry -> isUnrelated || replacing().stream().anyMatch(own -> own.type() == entry.type()))
                .toList();
    }

    /** Returns the custom messages. */
    List<CodecEntry> replacing() {
        return messages(custom);
    }

    /** Returns the name of Kafka's API, or of its message if only one is replaced. */
    String replacedName() {
        List<CodecEntry> replaced = replaced();
        return replaced.size() == 1 ? replaced.get(0).name() : kafka.name();
    }

    private static List<CodecEntry> messages(Api api) {
        return Stream.concat(api.request().stream(), api.response().stream()).toList();
    }
}
