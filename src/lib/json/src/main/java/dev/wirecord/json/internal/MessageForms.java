package dev.wirecord.json.internal;

import dev.wirecord.schema.MessageSchema;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A schema and its JSON forms, which are created on the first use of a version. Thread-safe. */
public final class MessageForms {

    private final MessageSchema schema;

    private final Map<Integer, StructForm> bodies = new ConcurrentHashMap<>();

    public MessageForms(MessageSchema schema) {
        this.schema = schema;
    }

    public MessageSchema schema() {
        return schema;
    }

    StructForm body(int version) {
        StructForm body = bodies.get(version);
        if (body != null) {
            return body;
        }
        schema.requireVersion(version);
        return bodies.computeIfAbsent(version, key -> FormFactory.body(schema, key));
    }
}
