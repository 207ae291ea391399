package dev.wirecord.explain;

import dev.wirecord.schema.MessageSchema;
import dev.wirecord.type.Uuids;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The schemas that a caller declared for keys and values, by topic name or id. */
record RecordSchemas(Function<String, Optional<MessageSchema>> keys, Function<String, Optional<MessageSchema>> values) {

    RecordContents contentsOf(Object topic, RecordContents builtIn) {
        String nameOrId = topic instanceof UUID id ? Uuids.toBase64(id) : topic.toString();
        MessageSchema key = keys.apply(nameOrId).orElse(null);
        MessageSchema value = values.apply(nameOrId).orElse(null);
        return key == null && value == null ? builtIn : new CustomRecords(key, value, builtIn, "");
    }
}
