package dev.wirecord.console;

import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.json.SchemaFiles;
import dev.wirecord.json.WirecordJsonException;
import dev.wirecord.json.internal.WriteRanges;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** The properties of the formatter and the reader. Each ignores the other's, so one config file serves both. */
final class ConsoleConfig {

    private static final String SCHEMA_FILE = ".schema.file";

    private final Map<String, ?> configs;

    ConsoleConfig(Map<String, ?> configs) {
        this.configs = configs;
        if (!hasSchema("key") && !hasSchema("value")) {
            throw new ConfigException("Missing required config value.schema.file or key.schema.file:"
                    + " set it to the path of an exported schema file");
        }
    }

    static <T> T requireConfigured(@Nullable T configured) {
        if (configured == null) {
            throw new IllegalStateException("configure(..) must be called first");
        }
        return configured;
    }

    /** Returns the topic, which the console producer adds to the reader's properties. */
    String topic() {
        Object topic = configs.get("topic");
        if (topic == null) {
            throw new ConfigException("Missing required config topic");
        }
        return topic.toString().strip();
    }

    boolean flag(String name, boolean defaultValue) {
        Object value = configs.get(name);
        return value == null ? defaultValue : (Boolean) ConfigDef.parseType(name, value, ConfigDef.Type.BOOLEAN);
    }

    /** Returns whether {@code part}, which is {@code key} or {@code value}, has a schema. */
    boolean hasSchema(String part) {
        return configs.get(part + SCHEMA_FILE) != null;
    }

    /** Loads the format of the {@code key} or the {@code value}. */
    Format format(String part) {
        Object file = configs.get(part + SCHEMA_FILE);
        if (file == null) {
            return new TextFormat();
        }
        try {
            MessageSchema schema = SchemaFiles.read(Path.of(file.toString().strip()));
            return new MessageFormat(schema, versions(part + ".version", schema));
        } catch (WirecordJsonException | InvalidPathException e) {
            throw new ConfigException("Invalid config " + part + SCHEMA_FILE + ": " + e.getMessage());
        }
    }

    private Supplier<Versions> versions(String name, MessageSchema schema) {
        Object value = configs.get(name);
        if (value == null) {
            // Resolved on use, because the formatter and lines with _version need no default.
            return () -> WriteRanges.byDefault(schema, "the config " + name);
        }
        try {
            Versions range = Versions.parse(value.toString().strip());
            schema.requireVersion(range.lowest());
            schema.requireVersion(range.isOpen() ? range.lowest() : range.highest());
            return () -> range;
        } catch (IllegalArgumentException | UnsupportedVersionException e) {
            throw new ConfigException(name, value, e.getMessage());
        }
    }
}
