package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.io.SerializedString;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;

/** A field of a struct in one version, and its member in a JSON object. */
final class Member {

    final FieldSchema field;
    final String name;
    final SerializedString quotedName;
    final Form form;
    final DefaultValue defaultValue;

    /** The position among the fields of the struct. */
    final int index;

    /** The text before the value, starting with a comma. */
    private final char[] label;

    private final boolean isPositional;
    private final boolean isTagged;

    /** The strictest rule under which the JSON may omit the field, unless it is tagged. */
    private final MissingFields omission;

    private final boolean hasValidDefault;

    Member(MessageSchema message, int version, FieldSchema field, int index, Form form, DefaultValue defaultValue) {
        this.field = field;
        this.name = JsonNames.of(field);
        this.quotedName = new SerializedString(name);
        this.form = form;
        this.defaultValue = defaultValue;
        this.index = index;
        JsonBuffer text = new JsonBuffer(new char[0]).append(',');
        JsonStrings.append(text, name);
        this.label = text.append(':').cut(0).toCharArray();
        this.isPositional = field.isPositional(version);
        this.isTagged = field.isTagged(version);
        this.omission = omission(message, version, field);
        this.hasValidDefault = !ValidValues.isRequired(field, version);
    }

    private static MissingFields omission(MessageSchema message, int version, FieldSchema field) {
        if ((field.isNullByDefault() && field.isNullable(version))
                || !LogicalType.of(field).absent().isEmpty()
                || SourceFacts.of(field).isRetired()) {
            return MissingFields.OPTIONAL;
        }
        return field.versions().contains(message.versions()) ? MissingFields.DEFAULT : MissingFields.VERSIONED;
    }

    boolean isPositional() {
        return isPositional;
    }

    boolean isTagged() {
        return isTagged;
    }

    /** Encodes the value after the member's name, and returns whether it belongs in the body. */
    boolean encode(Encoding json) throws IOException {
        json.parser.nextToken();
        try {
            if (!isPositional) {
                return isTagged ? !encodeIsDefault(json) : drop(json);
            }
            form.encode(json);
            return true;
        } catch (Mismatch e) {
            throw e.in(name);
        }
    }

    private boolean encodeIsDefault(Encoding json) throws IOException {
        int start = json.out.size();
        form.encode(json);
        return defaultValue.isNext(json.out.from(start));
    }

    private boolean drop(Encoding json) throws IOException {
        String found = JsonWords.of(json.parser);
        boolean wasDropping = json.isDropping;
        json.isDropping = true;
        boolean isDefault = encodeIsDefault(json);
        json.isDropping = wasDropping;
        if (!isDefault && !field.ignorable()) {
            String reason = "the field is in versions " + field.versions() + " and must not be dropped";
            throw Mismatch.of(found, "nothing or the default: " + reason);
        }
        if (!isDefault) {
            json.drop(field);
        }
        return false;
    }

    /**
     * Writes the default of a positional field that the JSON lacks, if it may.
     *
     * @param hasSize whether the JSON has the size of the record batches instead
     */
    void encodeOmitted(Encoding json, boolean hasSize) {
        MissingFields needed = hasSize ? MissingFields.DEFAULT : omission;
        if (!json.isDropping && (json.missing.compareTo(needed) < 0 || (json.isStored && !hasValidDefault))) {
            throw Mismatch.missing(name, form.expected() + (hasSize ? "; their size alone cannot be encoded" : ""));
        }
        defaultValue.put(json.out);
    }

    /** Appends a comma, the name and the next value. */
    void decode(Decoding bytes) {
        bytes.out.append(label);
        form.decode(bytes);
    }
}
