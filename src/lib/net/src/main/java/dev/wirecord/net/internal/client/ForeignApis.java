package dev.wirecord.net.internal.client;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.net.internal.ApiNames;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The API keys that mean another API to a server than to its client. A call would run an unrelated handler there. Immutable. */
final class ForeignApis {

    private final Map<Integer, String> errors = new HashMap<>();

    /** Compares the client's requests with the {@link ApiNames} that the server has stated. */
    ForeignApis(ClientConfig config, Map<Integer, String> names) {
        names.forEach((apiKey, theirs) -> config.registry()
                .api(apiKey)
                .flatMap(Api::request)
                .map(CodecEntry::name)
                .filter(ours -> !ours.equals(theirs))
                .ifPresent(ours -> errors.put(apiKey, describe(config, apiKey, ours, theirs))));
    }

    private static String describe(ClientConfig config, int apiKey, String ours, String theirs) {
        // The server's text goes into logs and terminals.
        String shown = theirs.replaceAll("\\P{javaJavaIdentifierPart}|\\p{C}", "?");
        return ours + " was not sent, because the server at " + config.broker() + " has " + shown + " for API key "
                + apiKey
                + ". Check the address. Only if both are the same API, write name = \"" + shown
                + "\" in the request's @KafkaMessage or schema file.";
    }

    boolean isEmpty() {
        return errors.isEmpty();
    }

    /** Returns the failure of a request that must not be sent, or null. */
    @Nullable UnsupportedVersionException failure(int apiKey) {
        String message = errors.get(apiKey);
        return message == null ? null : new UnsupportedVersionException(message);
    }
}
