package dev.wirecord.connect;

import dev.wirecord.json.internal.VisibleText;
import dev.wirecord.schema.MessageSchema;
import java.util.concurrent.atomic.AtomicBoolean;

/** Warns once that a sink drops unknown tagged fields. All topics that use one schema config share an instance. */
final class DroppedFieldsWarning {

    private final String schemaConfig;
    private final AtomicBoolean isLogged = new AtomicBoolean();

    DroppedFieldsWarning(ConverterConfig config, boolean isKey) {
        schemaConfig = (isKey ? "key.converter." : "value.converter.") + config.schemaConfigName();
    }

    void logOnce(String topic, MessageSchema schema) {
        if (isLogged.compareAndSet(false, true)) {
            ConverterLog.warn(VisibleText.of("Dropping unknown tagged fields from topic " + topic + ": the schema "
                    + schema.name()
                    + " in " + schemaConfig + " lacks them, so they are new or were removed. If they are new,"
                    + " update the schema and restart the tasks with"
                    + " POST /connectors/<name>/restart?includeTasks=true."
                    + " This is logged once for each task and schema"));
        }
    }
}
