package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.properties.DeclarationValues.Extra;
import dev.wirecord.schema.Versions;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Compares {@link MessageCodec#lowestVersionIn} with a trial that encodes and decodes a value in each version. */
record VersionChoiceChecks<T>(MessageCodec<T> codec, Declaration declaration, JavaObjects objects) {

    private static final int VALUES = 20;

    void check(Random random) {
        Versions all = declaration.versions();
        for (int i = 0; i < VALUES; i++) {
            Set<Extra> extras = EnumSet.allOf(Extra.class);
            extras.removeIf(extra -> random.nextBoolean());
            int version = random.nextInt(all.lowest(), all.highest() + 1);
            Object value = new DeclarationValues(objects, declaration, version, random.nextLong(), extras)
                    .next(declaration.body());
            int lowest = random.nextBoolean() ? all.lowest() : random.nextInt(all.lowest(), all.highest() + 1);
            // An open range excludes the draft, and so cannot start at it.
            Versions range = random.nextBoolean() && lowest <= declaration.highestStable()
                    ? Versions.from(lowest)
                    : Versions.range(lowest, random.nextInt(lowest, all.highest() + 1));
            check(codec.recordType().cast(value), range);
        }
    }

    private void check(T value, Versions range) {
        ToIntFunction<T> choice = codec.lowestVersionIn(range);
        String description = " for " + DeepText.of(value) + " in " + range;
        Optional<Integer> expected =
                trial(value, range.isOpen() ? Versions.range(range.lowest(), declaration.highestStable()) : range);
        if (expected.isEmpty()) {
            assertThrows(
                    KafkaCodecException.class,
                    () -> codec.encodeWithVersion(value, choice.applyAsInt(value)),
                    "no version" + description);
            return;
        }
        int version = choice.applyAsInt(value);
        byte[] bytes = codec.encodeWithVersion(value, version);
        T decoded = codec.decodeWithVersion(bytes);
        boolean hasDrops = !isLossless(value, expected.orElseThrow());
        Meaning meaning = new Meanings(objects).of(declaration.body(), value);
        boolean leavesDefaultStruct =
                hasDrops && new ExpectedWrite(meaning, declaration, version).leavesDefaultStruct();
        if (leavesDefaultStruct) {
            assertTrue(
                    range.contains(version) && keepsAsMuch(value, version, expected.orElseThrow()),
                    "version " + version + description);
        } else {
            assertEquals(expected.orElseThrow(), version, "the version" + description);
        }
        int rewritten = choice.applyAsInt(decoded);
        if (leavesDefaultStruct || (hasDrops && roundTrip(value, rewritten).isEmpty())) {
            // The manual allows the first rewrite to change the bytes after such a drop, but not the second.
            check(decoded, range);
        } else {
            assertArrayEquals(bytes, codec.encodeWithVersion(decoded, rewritten), "the rewritten bytes" + description);
        }
    }

    private Optional<Integer> trial(T value, Versions range) {
        List<Integer> writable = IntStream.rangeClosed(range.lowest(), range.highest())
                .filter(version -> roundTrip(value, version).isPresent())
                .boxed()
                .toList();
        return writable.stream()
                .filter(version -> isLossless(value, version))
                .findFirst()
                .or(() -> writable.stream()
                        .filter(version -> keepsAsMuch(value, version, writable.get(writable.size() - 1)))
                        .findFirst());
    }

    private boolean isLossless(T value, int version) {
        return roundTrip(value, version).map(DeepText::of).equals(Optional.of(DeepText.of(value)));
    }

    /** Returns whether writing {@code version} first loses nothing that {@code reference} would have kept. */
    private boolean keepsAsMuch(T value, int version, int reference) {
        return roundTrip(value, version)
                .flatMap(copy -> roundTrip(copy, reference))
                .map(DeepText::of)
                .equals(roundTrip(value, reference).map(DeepText::of));
    }

    /** Returns the decoded copy, or empty if the version cannot write the value. */
    private Optional<T> roundTrip(T value, int version) {
        byte[] bytes;
        try {
            bytes = codec.at(version).encode(value);
        } catch (KafkaCodecException e) {
            return Optional.empty();
        }
        return Optional.of(codec.at(version).decode(bytes));
    }
}
