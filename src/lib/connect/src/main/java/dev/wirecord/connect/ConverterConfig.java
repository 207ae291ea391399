package dev.wirecord.connect;

import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.json.SchemaFiles;
import dev.wirecord.json.WirecordJsonException;
import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.SchemaText;
import dev.wirecord.logical.Events;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** The configs of one message: the converter's defaults, or those of a topic. */
final class ConverterConfig {

    static final String SCHEMA_FILE = "schema.file";
    static final String SCHEMA_TEXT = "schema.text";

    private static final String VERSION = "version";
    private static final String DECIMAL_SCALE = "decimal.scale";
    private static final String TIME_PRECISION = "time.precision";
    private static final String KEEP_UNKNOWN_TAGS = "keep.unknown.tags";

    // The limit of the codecs.
    private static final int MAX_SCALE = 10_000;

    private final String prefix;
    private final Map<String, Object> values;

    /** Parses configs; {@code prefix} is added to their names in errors. */
    ConverterConfig(String prefix, Map<String, ?> configs) {
        this.prefix = prefix;
        this.values = definition().parse(configs);
    }

    static ConfigDef definition() {
        return new ConfigDef()
                .define(
                        SCHEMA_FILE,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.HIGH,
                        "The path of the exported schema file on every worker. Like all configs of this converter, it"
                                + " can be set for one topic with the prefix topic.<name>.")
                .define(
                        SCHEMA_TEXT,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "The content of the schema file, instead of its path.")
                .define(
                        VERSION,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "The version range that a source writes, such as 1+ or 1-2. Each value gets the lowest version"
                                + " that loses nothing. The default is 1+ for a @KafkaEvent, and otherwise all versions.")
                .define(
                        DECIMAL_SCALE,
                        ConfigDef.Type.INT,
                        null,
                        ConverterConfig::validateScale,
                        Importance.MEDIUM,
                        "If set, a sink gets decimals as Decimal with this scale, and a value that would need rounding"
                                + " is an error. By default it gets exact strings.")
                .define(
                        TIME_PRECISION,
                        ConfigDef.Type.STRING,
                        "nanos",
                        ConfigDef.ValidString.in("nanos", "millis"),
                        Importance.MEDIUM,
                        "With millis, a sink gets exact instants, local date-times and local times as Timestamp and"
                                + " Time, truncated to milliseconds. With nanos, it gets ISO 8601 strings.")
                .define(
                        KEEP_UNKNOWN_TAGS,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.LOW,
                        "Whether a sink gets tagged fields that the schema lacks, in the field _unknownTaggedFields.");
    }

    private static void validateScale(String name, Object value) {
        if (value != null) {
            ConfigDef.Range.between(0, MAX_SCALE).ensureValid(name, value);
        }
    }

    boolean hasSchema() {
        return values.get(SCHEMA_FILE) != null || values.get(SCHEMA_TEXT) != null;
    }

    MessageSchema loadSchema() {
        String file = (String) values.get(SCHEMA_FILE);
        String text = (String) values.get(SCHEMA_TEXT);
        try {
            if (file != null && text == null) {
                return SchemaFiles.read(Path.of(file));
            }
            if (text != null && file == null) {
                return SchemaText.parse(text);
            }
        } catch (WirecordJsonException | JsonTextException | InvalidPathException e) {
            throw invalid(file != null ? SCHEMA_FILE : SCHEMA_TEXT, e);
        }
        throw new ConfigException(
                "Exactly one of " + prefix + SCHEMA_FILE + " and " + prefix + SCHEMA_TEXT + " must be set");
    }

    /**
     * Returns the range to write. It has a default because a converter cannot tell a source from a sink, and a missing
     * config that failed each record would make {@code errors.tolerance=all} drop them all.
     */
    Versions versions(MessageSchema schema) {
        String text = (String) values.get(VERSION);
        try {
            Versions range = text == null
                    ? Events.defaultRange(schema, "this config").orElse(schema.versions())
                    : Versions.parse(text);
            schema.requireVersion(range.lowest());
            schema.requireVersion(range.isOpen() ? range.lowest() : range.highest());
            return range;
        } catch (IllegalArgumentException | UnsupportedVersionException e) {
            throw invalid(VERSION, e);
        }
    }

    OptionalInt decimalScale() {
        return values.get(DECIMAL_SCALE) instanceof Integer scale ? OptionalInt.of(scale) : OptionalInt.empty();
    }

    boolean truncatesToMillis() {
        return "millis".equals(values.get(TIME_PRECISION));
    }

    boolean keepsUnknownTags() {
        return values.get(KEEP_UNKNOWN_TAGS) instanceof Boolean keep && keep;
    }

    private ConfigException invalid(String name, RuntimeException cause) {
        ConfigException error = new ConfigException("Invalid config " + prefix + name + ": " + cause.getMessage());
        error.initCause(cause);
        return error;
    }
}
