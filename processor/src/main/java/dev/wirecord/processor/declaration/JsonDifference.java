package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.SourceAnchor;

/**
 * A field of an event whose value the codec and Jackson do not both write as it is.
 *
 * @param field the declaration of the field
 * @param name the field's Java name
 * @param owner the simple name of the record or class that has the field
 * @param cause why Jackson omits the field, or the class that it writes the field with; empty for a transient field
 * @param position the field, or the field of the owner's type whose annotation causes the difference
 */
public record JsonDifference(
        Kind kind, SourceAnchor field, String name, String owner, String cause, SourceAnchor position) {

    /** What happens to the value. */
    public enum Kind {
        /** The codec stores it, and Jackson omits it. */
        HIDDEN,
        /** The codec stores its text, and Jackson passes that to a custom serializer. */
        MASKED,
        /** Jackson writes it, and the codec skips it. */
        TRANSIENT
    }
}
