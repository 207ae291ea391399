package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.explorer.values.Delimiter;
import dev.wirecord.explorer.values.JsonValues;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.json.internal.WriteRanges;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options of {@code encode} that write record values as the serde does. */
public final class PrefixOptions {

    @Spec(Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli always sets it
    private CommandSpec spec;

    @Option(
            names = "--prefixed",
            description = "Write a record value as the serde does: an int16 version, then the body. The input may have"
                    + " several JSON objects. --version may be a range such as 1+ or 1-2, of which the lowest version"
                    + " that loses nothing is used; by default, the version in the member _version, or else 1+ for a"
                    + " @KafkaEvent and all versions for other messages. An open range excludes a draft.")
    private boolean prefixed;

    @Option(
            names = "--delimiter",
            paramLabel = "TEXT",
            description = "With --prefixed: write raw bytes, and TEXT after each value, for kcat -P -D TEXT. Fails if"
                    + " a value contains TEXT.")
    private @Nullable String delimiter;

    /** Returns whether values get a version prefix, and rejects the options that conflict with that. */
    public boolean isGiven() {
        if (delimiter != null && !prefixed) {
            throw new ParameterException(spec.commandLine(), "--delimiter requires --prefixed");
        }
        if (prefixed && spec.commandLine().getParseResult().hasMatchedOption("--frame")) {
            throw new ParameterException(spec.commandLine(), "--prefixed cannot be combined with --frame");
        }
        return prefixed;
    }

    /** Returns the range that {@code --version} names; empty for a single version. */
    public Optional<Versions> range(MessageSchema schema, @Nullable String version) {
        if (version == null) {
            return Optional.of(WriteRanges.byDefault(schema, "--version"));
        }
        if (VersionNames.isLatest(version) || VersionNames.number(version).isPresent()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Versions.parse(version));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), "--version must be a version or a range such as 1+, but was " + version, e);
        }
    }

    /** Encodes all values before it writes any, so that a producer gets all of them or none. */
    public void write(MessageSchema schema, @Nullable String version, String json, BytesOutput output)
            throws IOException {
        Optional<Delimiter> end = Optional.ofNullable(delimiter).map(this::parse);
        SchemaJson converter = SchemaJson.of(schema);
        Optional<Versions> range = range(schema, version);
        List<byte[]> values = JsonValues.encode(json, (value, ownVersion) -> {
            if (range.isEmpty()) {
                return converter.fromJson(value, VersionNames.version(schema, String.valueOf(version)));
            }
            if (version != null || ownVersion.isEmpty()) {
                return converter.fromJson(value, range.get());
            }
            if (!schema.versions().contains(ownVersion.getAsInt())) {
                throw new IllegalArgumentException(
                        "_version must be in " + schema.versions() + ", but was " + ownVersion.getAsInt());
            }
            return converter.fromJson(value, Versions.range(ownVersion.getAsInt(), ownVersion.getAsInt()));
        });
        if (end.isPresent()) {
            output.writeRaw(end.get().join(values));
            return;
        }
        if (output.isRaw() && values.size() > 1) {
            throw new InputException("the input has " + values.size() + " values, so raw output requires --delimiter");
        }
        if (output.isRaw() && output.isStandard() && parse("\\n").splits(values.get(0))) {
            spec.commandLine()
                    .getErr()
                    .println("wirecord: warning: the value contains a newline byte, where kcat -P splits its input"
                            + " by default; pass the same text to --delimiter and kcat -D");
        }
        for (byte[] value : values) {
            output.write(value);
        }
    }

    private Delimiter parse(String text) {
        try {
            return Delimiter.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--delimiter " + e.getMessage(), e);
        }
    }
}
