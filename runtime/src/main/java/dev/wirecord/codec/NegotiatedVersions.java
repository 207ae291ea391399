package dev.wirecord.codec;

import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses the version of each request to one peer. {@link #bestFor} checks which values the request has, because the
 * highest version may lack a field for one: a Produce request has topic names up to version 12, and topic ids from 13
 * on.
 *
 * <pre>{@code
 * NegotiatedVersions versions = registry.negotiate(served);
 *
 * int version = versions.bestFor(request);
 * byte[] bytes = frames.encodeRequest(new RequestHeader(apiKey, version, correlationId, clientId), request);
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class NegotiatedVersions {

    private final CodecRegistry registry;
    private final Map<Integer, ApiVersionRange> served = new HashMap<>();
    private final Map<Class<?>, VersionChoice<?>> choices = new ConcurrentHashMap<>();

    NegotiatedVersions(CodecRegistry registry, Iterable<ApiVersionRange> advertised) {
        this.registry = registry;
        advertised.forEach(range -> served.put(range.apiKey(), range));
    }

    /** Returns the highest version that both sides know, or empty if there is none. */
    public OptionalInt find(int apiKey) {
        Versions common = common(apiKey);
        return common.isNone() ? OptionalInt.empty() : OptionalInt.of(common.highest());
    }

    private Versions common(int apiKey) {
        ApiVersionRange theirs = served.get(apiKey);
        if (theirs == null) {
            return Versions.NONE;
        }
        Versions ours = registry.api(apiKey).map(NegotiatedVersions::usable).orElse(Versions.NONE);
        int lowest = Math.max(theirs.lowest(), ours.lowest());
        int highest = Math.min(theirs.highest(), ours.highest());
        return lowest <= highest ? Versions.range(lowest, highest) : Versions.NONE;
    }

    /** The versions in which the request can be sent and its response, if the registry has it, be read. */
    private static Versions usable(Api api) {
        Versions request = api.request().map(CodecEntry::versions).orElse(Versions.NONE);
        return request.intersect(api.response().map(CodecEntry::versions).orElse(Versions.ALL));
    }

    /**
     * Returns the highest version that both sides know, which is the one that Kafka's clients use. It may lack a field
     * that the request needs.
     *
     * @throws UnsupportedVersionException when there is none; the text names both ranges
     */
    public int get(int apiKey) {
        return find(apiKey).orElseThrow(() -> noCommonVersion(apiKey));
    }

    /**
     * Returns the highest version that both sides know and that carries every value of the request, including those
     * that may be dropped. If no version carries all of them, returns the highest in which the request can be written.
     * If it cannot be written in any version, returns the highest, and writing the request then fails with the reason.
     *
     * <p>Most versions have every field, and then this is only a look-up. If the highest version lacks a field, the
     * request is written to find out whether that matters.
     *
     * @param request the record of a request
     * @throws UnknownApiException when the registry has no codec for the record
     * @throws UnsupportedVersionException when both sides have no version in common; the text names both ranges
     * @throws IllegalArgumentException when the record is not a request
     */
    public int bestFor(Object request) {
        VersionChoice<?> choice = choices.get(request.getClass());
        if (choice == null) {
            choice = choice(registry.codec(request.getClass()));
            choices.put(request.getClass(), choice);
        }
        return choice.bestFor(request);
    }

    private <T> VersionChoice<T> choice(MessageCodec<T> codec) {
        if (codec.type() != MessageType.REQUEST) {
            throw new IllegalArgumentException(
                    codec.name() + " is not a request; versions are negotiated for requests only");
        }
        Versions common = common(codec.apiKey());
        if (common.isNone()) {
            throw noCommonVersion(codec.apiKey());
        }
        return new VersionChoice<>(codec, common);
    }

    private UnsupportedVersionException noCommonVersion(int apiKey) {
        ApiVersionRange theirs = served.get(apiKey);
        String peer = theirs == null ? "does not serve it" : "serves " + theirs.lowest() + "-" + theirs.highest();
        String own = registry.api(apiKey)
                .filter(api -> api.request().isPresent())
                .map(this::own)
                .orElse("this registry has no request for it");
        return new UnsupportedVersionException(
                "no common version of API key " + apiKey + ": the peer " + peer + ", " + own);
    }

    private String own(Api api) {
        if (!api.request().orElseThrow().versions().isNone()) {
            return "this registry has versions " + usable(api) + " of " + api.name();
        }
        try {
            return registry.request(api.apiKey()).name() + " has no versions";
        } catch (UnsupportedVersionException retired) {
            return retired.getMessage();
        }
    }
}
