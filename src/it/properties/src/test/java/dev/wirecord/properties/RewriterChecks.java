package dev.wirecord.properties;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.properties.EvolutionCounts.Outcome;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Checks that the tools, with a generation's exported schema, rewrite a value to the bytes of that generation's serde. */
final class RewriterChecks {

    // Starting the command takes as long as rewriting hundreds of values.
    private static final int VALUES_PER_COMMAND = 100;

    private final MessageCodec<Object> codec;
    private final SchemaJson json;
    private final Map<String, Rewriter> tools = new LinkedHashMap<>();
    private final Rewriter command;
    private final boolean hasErrorCodes;
    private final EvolutionCounts counts;

    RewriterChecks(Generation generation, Path tempDirectory, EvolutionCounts counts) {
        this.codec = generation.codec();
        this.json = SchemaJson.of(codec.schema()).withReadableValues();
        this.counts = counts;
        this.hasErrorCodes = SchemaPrinter.print(codec.schema()).contains("[wirecord: error-code");
        Path file = export(tempDirectory);
        tools.put("SchemaJson", Rewriter.schemaJson(file));
        tools.put("Connect", Rewriter.connect(file, Map.of()));
        tools.put(
                "Connect for Flatten",
                Rewriter.connect(file, Map.of("sealed.discriminator", "_type", "map.format", "entries")));
        this.command = Rewriter.command(file);
    }

    private Path export(Path tempDirectory) {
        try {
            Path directory = Files.createTempDirectory(tempDirectory, "schemas");
            return Files.writeString(directory.resolve("message.json"), SchemaPrinter.print(codec.schema()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Rewrites a stored value that the generation can read. */
    void check(String stored, Versions range, Random random, String trace) {
        Object value = codec.decodeWithVersion(HexFormat.of().parseHex(stored));
        int version = HexFormat.fromHexDigits(stored, 0, 4);
        String kept;
        try {
            kept = HexFormat.of().formatHex(codec.encodeWithVersion(value, version));
        } catch (KafkaCodecException lostInAFallbackConstant) {
            return;
        }
        // The tools keep what a record loses: unknown error codes, and unknown tags for which it has no component.
        String input = !hasErrorCodes && unknownTags(kept) == unknownTags(stored) ? stored : kept;
        Optional<String> expected = serde(value, range);
        Map<String, Rewriter> chosen = new LinkedHashMap<>(tools);
        if (random.nextInt(unknownTags(input) > 0 ? VALUES_PER_COMMAND / 10 : VALUES_PER_COMMAND) == 0) {
            chosen.put("decode | encode", command);
            counts.add(Outcome.REWRITTEN_BY_COMMAND);
        }
        chosen.forEach((name, tool) -> {
            String context = trace + "\n" + name + " rewrites " + input + " in " + range;
            compare(tool, input, range, expected, context);
        });
        counts.add(unknownTags(input) > 0 ? Outcome.REWRITTEN_WITH_UNKNOWN_TAGS : Outcome.REWRITTEN);
    }

    private Optional<String> serde(Object value, Versions range) {
        try {
            return Optional.of(HexFormat.of()
                    .formatHex(codec.encodeWithVersion(
                            value, codec.lowestVersionIn(range).applyAsInt(value))));
        } catch (KafkaCodecException e) {
            return Optional.empty();
        }
    }

    private static void compare(
            Rewriter tool, String input, Versions range, Optional<String> expected, String context) {
        try {
            String actual = tool.rewrite(input, range);
            if (!expected.equals(Optional.of(actual))) {
                throw new AssertionError("a tool differs from the serde:" + context + " as\n" + actual + " instead of\n"
                        + expected.orElse("an error"));
            }
        } catch (Rewriter.Rejection e) {
            if (expected.isPresent()) {
                throw new AssertionError("a tool rejects what the serde writes:" + context + "\n" + e.getMessage(), e);
            }
        }
    }

    private int unknownTags(String stored) {
        return json.toJson(HexFormat.of().parseHex(stored)).split("_unknownTaggedFields", -1).length - 1;
    }
}
