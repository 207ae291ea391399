package dev.wirecord.net.internal.client;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.kafka.ApiVersionsResponse.ApiVersion;
import dev.wirecord.net.internal.ApiChecksums;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the versions that have other fields on a server than on its client. A call would mix up values there. Thread-safe. */
final class ForeignVersions {

    private final ClientConfig config;
    private final Map<Integer, Map<Integer, Integer>> checksums = new HashMap<>();

    /** By API key and version. Filled at an API's first call, because the comparison loads its codecs. */
    private final Map<Integer, Map<Integer, String>> errors = new ConcurrentHashMap<>();

    /** Keeps the {@link ApiChecksums} in the entries of a server's ApiVersions response. */
    ForeignVersions(ClientConfig config, List<ApiVersion> offered) {
        this.config = config;
        for (ApiVersion api : offered) {
            Map<Integer, Integer> stated = ApiChecksums.read(api);
            if (!stated.isEmpty()) {
                checksums.put((int) api.apiKey(), stated);
            }
        }
    }

    /** Returns the error message for each version of an API that must not be sent. */
    Map<Integer, String> errors(int apiKey) {
        return checksums.containsKey(apiKey) ? errors.computeIfAbsent(apiKey, this::compare) : Map.of();
    }

    private Map<Integer, String> compare(int apiKey) {
        CodecRegistry registry = config.registry();
        Versions known = ApiChecksums.versions(registry, apiKey);
        Map<Integer, String> found = new HashMap<>();
        checksums.getOrDefault(apiKey, Map.of()).forEach((version, theirs) -> {
            String ours = known.contains(version) ? ApiChecksums.describe(registry, apiKey, version) : null;
            if (ours != null && ApiChecksums.checksum(ours) != theirs) {
                found.put(version, describe(registry.request(apiKey).name(), version, ours));
            }
        });
        return found;
    }

    private String describe(String request, int version, String fields) {
        return request + " was not sent, because the server at " + config.broker() + " has other fields in version "
                + version + ". This client has " + fields
                + ". Build it with the server's records or schema files, and add its own fields in a new version."
                + " Only if a field has the same meaning under another name, write @KafkaField(name = ..) with the"
                + " server's name, or use that name in the schema file.";
    }
}
