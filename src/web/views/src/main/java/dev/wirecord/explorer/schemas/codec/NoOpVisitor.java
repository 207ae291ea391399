package dev.wirecord.explorer.schemas.codec;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.walk.LengthPrefix;
import dev.wirecord.walk.PartKind;
import dev.wirecord.walk.WalkVisitor;
import org.jspecify.annotations.Nullable;

/** Ignores every value, so that a walk only validates the message. */
final class NoOpVisitor implements WalkVisitor {

    @Override
    public void begin(PartKind kind, String name, @Nullable String type, @Nullable FieldSchema field, int offset) {}

    @Override
    public void value(@Nullable Object value, LengthPrefix prefix, long raw) {}

    @Override
    public void count(int count, LengthPrefix prefix, long raw) {}

    @Override
    public void present(LengthPrefix marker, long raw) {}

    @Override
    public void tooManyElements(MalformedMessageException error) {
        throw error;
    }

    @Override
    public void end(int offset) {}
}
