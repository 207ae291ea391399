package dev.wirecord.explorer.schemas;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.walk.SchemaWalk;

/** A codec that was read from text. It finds out whether bytes are such a message, and has no record for their values. */
final class SchemaCodec extends MessageCodec<MessageSchema> {

    private final CodecEntry entry;
    private final SchemaParser text;

    /** @param text the line of the message, and those of its fields */
    SchemaCodec(String text) {
        this(new SchemaParser(text));
    }

    private SchemaCodec(SchemaParser text) {
        this(text.entry(), text);
    }

    private SchemaCodec(CodecEntry entry, SchemaParser text) {
        super(MessageSchema.class, entry.name(), entry.type(), entry.apiKey(), entry.versions(), entry.flexible());
        this.entry = entry;
        this.text = text;
    }

    CodecEntry entry() {
        return entry;
    }

    /** What the text says of the message. */
    String about() {
        return text.about();
    }

    @Override
    protected MessageSchema createSchema() {
        return schemaOf(text.listeners(), text.isLatestVersionUnstable(), text.body(), text.about());
    }

    @Override
    protected MessageSchema readMessage(Input in, int version) {
        ByteReader bytes = in.copy();
        new SchemaWalk(schema(), version, bytes, new Unheeded()).run();
        in.moveTo(bytes.offset());
        return schema();
    }

    @Override
    protected int writeMessage(Output out, int at, MessageSchema message, int version) {
        throw new UnsupportedOperationException(this + " has no record");
    }
}
