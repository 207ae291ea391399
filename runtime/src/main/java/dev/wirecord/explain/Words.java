package dev.wirecord.explain;

import dev.wirecord.logical.About;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import java.nio.ByteBuffer;

/** How a part of a frame speaks of its fields. */
interface Words {

    /** The words for bodies: the schema's own. */
    Words BODY = new Words() {
        @Override
        public String name(FieldSchema field) {
            return field.name();
        }

        @Override
        public String note(FieldSchema field) {
            return About.describe(field);
        }

        @Override
        public String meaning(FieldSchema field, Object value) {
            if (value instanceof ByteBuffer bytes
                    && LogicalType.of(field).kind().isText()) {
                return ValueText.readable(bytes);
            }
            return value instanceof Number code ? FieldHints.enumNames(field).getOrDefault(code.intValue(), "") : "";
        }

        @Override
        public String place() {
            return "this struct";
        }
    };

    /** The name that the field is shown under. */
    String name(FieldSchema field);

    /** What the field is for. */
    String note(FieldSchema field);

    /** What a number stands for; empty when it is just that. */
    String meaning(FieldSchema field, Object value);

    /** Returns the note for a tag that the schema lacks. */
    default String unknownTag(String tag) {
        return "unknown tagged field";
    }

    /** Where a tag section is. */
    String place();
}
