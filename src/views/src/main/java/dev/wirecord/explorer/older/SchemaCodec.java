package dev.wirecord.explorer.older;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.schema.MessageSchema;

/** A codec that only has a schema, which is all that explanations and JSON need. */
final class SchemaCodec extends MessageCodec<FieldValues> {

    private final MessageSchema schema;

    SchemaCodec(MessageSchema schema) {
        super(FieldValues.class, schema.name(), schema.type(), schema.apiKey(), schema.versions(), schema.flexible());
        this.schema = schema;
    }

    @Override
    protected MessageSchema createSchema() {
        return schema;
    }

    @Override
    protected FieldValues readMessage(Input in, int version) {
        throw new UnsupportedOperationException(this + " has no record");
    }

    @Override
    protected int writeMessage(Output out, int at, FieldValues message, int version) {
        throw new UnsupportedOperationException(this + " has no record");
    }
}
