package dev.wirecord.testing;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.FieldValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One run of a {@link RoundTrip}: selects the values for each version, and ensures that no version goes unchecked. */
final class CodecCheck<T> {

    private static final int ATTEMPTS_PER_ITERATION = 10;
    private static final int MIN_ATTEMPTS = 2_000;
    private static final int MAX_CROSS_VERSION_VALUES = 100;

    private final MessageCodec<T> codec;
    private final long seed;
    private final int iterations;
    private final List<T> examples;
    private final FailureReport report;

    CodecCheck(MessageCodec<T> codec, long seed, int iterations, List<T> examples) {
        this.codec = codec;
        this.seed = seed;
        this.iterations = iterations;
        this.examples = examples;
        this.report = new FailureReport(codec.name(), seed, iterations);
    }

    void run() {
        Map<Integer, List<Sample<T>>> checkedExamples = new HashMap<>();
        for (int i = 0; i < examples.size(); i++) {
            for (Sample<T> sample : checkExample(examples.get(i), "example " + (i + 1))) {
                checkedExamples
                        .computeIfAbsent(sample.version(), version -> new ArrayList<>())
                        .add(sample);
            }
        }
        List<Sample<T>> previous = List.of();
        for (int version = codec.versions().lowest();
                version <= codec.versions().highest();
                version++) {
            List<Sample<T>> current = new ArrayList<>(checkedExamples.getOrDefault(version, List.of()));
            current.addAll(checkRandomValues(version, !current.isEmpty()));
            if (version > codec.versions().lowest()) {
                previous.forEach(at(version)::checkAgreesWith);
                current.forEach(at(version - 1)::checkAgreesWith);
            }
            previous = current;
        }
    }

    private List<Sample<T>> checkExample(T example, String origin) {
        List<Sample<T>> checked = new ArrayList<>();
        int highest = codec.versions().highest();
        for (int version = codec.versions().lowest(); version <= highest; version++) {
            try {
                checked.add(at(version).check(example, origin));
            } catch (RejectedValueException e) {
                if (version == highest && checked.isEmpty()) {
                    throw report.error(version, "no version can encode " + origin, e.getCause());
                }
            }
        }
        return checked;
    }

    /** Checks random values, and returns the first ones for the comparison with adjacent versions. */
    private List<Sample<T>> checkRandomValues(int version, boolean hasExample) {
        RandomMessages messages = new RandomMessages(codec.schema(), version, seed);
        Coverage coverage = new Coverage();
        List<Sample<T>> kept = new ArrayList<>();
        long attempts = iterations == 0 ? 0 : Math.max(MIN_ATTEMPTS, (long) iterations * ATTEMPTS_PER_ITERATION);
        for (long i = 1;
                i <= attempts
                        && (coverage.accepted() < iterations || coverage.gap().isPresent());
                i++) {
            FieldValues values = messages.next();
            try {
                Sample<T> sample = at(version).checkWireValues(values, "random value " + i);
                coverage.accept(values);
                if (kept.size() < MAX_CROSS_VERSION_VALUES) {
                    kept.add(sample);
                }
            } catch (RejectedValueException e) {
                coverage.reject(values, e);
            }
        }
        if (!hasExample) {
            requireCoverage(coverage, version);
        }
        return kept;
    }

    private void requireCoverage(Coverage coverage, int version) {
        if (coverage.accepted() == 0) {
            String reason = iterations == 0 ? "iterations is 0" : "every random value was rejected";
            throw report.error(
                    version,
                    "nothing was checked, because " + reason + ". Pass an example that this version can encode"
                            + ", and check that the fields it lacks have valid defaults",
                    coverage.rejection(""));
        }
        Optional<String> gap = coverage.gap();
        if (gap.isPresent()) {
            throw report.error(
                    version,
                    "every random value that sets " + gap.get()
                            + " was rejected. Pass an example that sets it and that this version can encode",
                    coverage.rejection(gap.get()));
        }
    }

    private VersionCheck<T> at(int version) {
        return new VersionCheck<>(codec.at(version), report);
    }
}
