package dev.wirecord.explorer.input.detect;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.MessageSequence;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.frame.Frames;
import dev.wirecord.io.BigEndian;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Infers the API of a response, which has no API key, by finding the schemas that decode it without trailing bytes.
 */
public final class ResponseFinder {

    /** The part of the advice that names the command's options. */
    public static final String OPTIONS = "with --response --api NAME --version N";

    private static final String SELECT_HINT = "Select one " + OPTIONS + ".";

    private static final int SIZE_PREFIX = Integer.BYTES;
    private static final int SHORTEST = 2 * Integer.BYTES;
    private static final int MAX_NAMED = 5;

    /** Larger responses hardly ever fit several APIs, and take long to compare. */
    private static final int LONGEST_COMPARED = 1 << 16;

    /**
     * A reading that fits.
     *
     * @param versions versions in which it says the same
     */
    private record Candidate(Api api, Versions versions) {

        @Override
        public String toString() {
            return api.name() + " v" + versions;
        }
    }

    private final CodecRegistry registry;
    private final Frames frames;
    private final Explainer explainer;

    public ResponseFinder(CodecRegistry registry) {
        this.registry = registry;
        this.frames = new Frames(registry);
        this.explainer = new Explainer(registry);
    }

    /** The response in a frame: the only one that fits, or the likeliest, which is called a guess. */
    public Optional<Recognition> find(byte[] frame, MessageSequence.Explainers explainers) {
        List<Candidate> candidates = candidates(frame);
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        if (candidates.size() == 1) {
            Candidate only = candidates.get(0);
            boolean isOne = only.versions().lowest() == only.versions().highest();
            List<String> advice = isOne ? List.of() : List.of("It is the same in versions " + only.versions() + ".");
            MessageTree tree = explain(only, frame, explainers);
            return Optional.of(new Recognition(name(only, ""), tree, advice));
        }
        if (frame.length <= LONGEST_COMPARED) {
            candidates.sort(Comparator.comparingInt((Candidate each) ->
                            Likelihood.unlikelyParts(explain(each, frame, (known, size) -> explainer)))
                    .thenComparingInt(each -> Likelihood.rank(each.api().apiKey()))
                    .thenComparingInt(each -> -each.versions().highest()));
        }
        Candidate likeliest = candidates.get(0);
        return Optional.of(new Recognition(
                name(likeliest, ", perhaps"),
                explain(likeliest, frame, explainers),
                List.of("This is a guess. The bytes are a valid response for " + list(candidates) + ".", SELECT_HINT),
                true));
    }

    /** What a frame may be that is no sound message as what it was said to be. */
    public Optional<String> advice(byte[] frame) {
        List<Candidate> candidates = candidates(frame);
        return candidates.isEmpty() ? Optional.empty() : Optional.of(advice(candidates));
    }

    private static String advice(List<Candidate> candidates) {
        return "The bytes are a valid response for " + list(candidates) + ": select one " + OPTIONS + ".";
    }

    private static String name(Candidate found, String perhaps) {
        return "a response frame" + perhaps + " of " + found.api().name() + " v"
                + found.versions().highest();
    }

    private MessageTree explain(Candidate found, byte[] frame, MessageSequence.Explainers explainers) {
        return explainers
                .of(registry, frame.length)
                .response(
                        ByteBuffer.wrap(frame),
                        found.api().apiKey(),
                        found.versions().highest());
    }

    private static String list(List<Candidate> candidates) {
        StringBuilder names = new StringBuilder();
        for (Candidate each : candidates.subList(0, Math.min(MAX_NAMED, candidates.size()))) {
            names.append(names.length() == 0 ? "" : ", ").append(each);
        }
        return candidates.size() <= MAX_NAMED ? names.toString() : names + " and others";
    }

    /** All readings that fit, in the order of their APIs. */
    private List<Candidate> candidates(byte[] frame) {
        List<Candidate> found = new ArrayList<>();
        if (frame.length < SHORTEST || BigEndian.getInt(frame, 0) != frame.length - SIZE_PREFIX) {
            return found;
        }
        for (Api api : registry.apis()) {
            api.response()
                    .filter(entry -> !entry.versions().isNone())
                    .ifPresent(entry -> add(found, api, entry, frame));
        }
        return found;
    }

    private void add(List<Candidate> found, Api api, CodecEntry entry, byte[] frame) {
        MessageSchema schema = registry.response(api.apiKey()).schema();
        boolean fits = false;
        for (int version = entry.versions().lowest();
                version <= entry.versions().highest();
                version++) {
            boolean isSame = version > entry.versions().lowest() && Layouts.areEqual(schema, version - 1, version);
            boolean fitsBefore = fits;
            fits = isSame ? fits : fits(frame, api.apiKey(), version);
            if (!fits) {
                continue;
            }
            if (fitsBefore && (isSame || isSameReading(frame, schema, version))) {
                Versions before = found.remove(found.size() - 1).versions();
                found.add(new Candidate(api, Versions.range(before.lowest(), version)));
            } else {
                found.add(new Candidate(api, Versions.range(version, version)));
            }
        }
    }

    /** Whether a response says the same in a version as in the one before it: where they differ, it has nothing. */
    private boolean isSameReading(byte[] frame, MessageSchema schema, int version) {
        return Layouts.areAlike(schema, version - 1, version)
                || (frame.length <= LONGEST_COMPARED
                        && values(frame, schema, version - 1).equals(values(frame, schema, version)));
    }

    private Optional<FieldValues> values(byte[] frame, MessageSchema schema, int version) {
        return explainer
                .response(ByteBuffer.wrap(frame), schema.apiKey(), version)
                .values();
    }

    /** Asks codecs, which refuse what is none at once: there are hundreds of versions to try. */
    private boolean fits(byte[] frame, int apiKey, int version) {
        try {
            frames.decodeResponse(ByteBuffer.wrap(frame), apiKey, version);
            return true;
        } catch (MalformedMessageException | CallFailedException e) {
            // The frame of a failed call has no record that could identify its API.
            return false;
        }
    }
}
