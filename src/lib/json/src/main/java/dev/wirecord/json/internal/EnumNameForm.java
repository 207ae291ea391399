package dev.wirecord.json.internal;

import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.FieldSchema;
import java.util.Set;

/** An enum that is encoded by the names of its constants. */
final class EnumNameForm extends CheckedStringForm {

    private final Set<String> names;
    private final Set<String> lookup;
    private final boolean isClosed;
    private final boolean hasFallback;
    private final boolean isOpen;

    EnumNameForm(StringForm string, FieldSchema field) {
        super(string);
        LogicalType enumType = LogicalType.of(field);
        this.names = enumType.names();
        this.lookup = Set.copyOf(names);
        this.isClosed = ValidValues.isClosedEnum(field);
        this.hasFallback = ValidValues.hasFallback(field);
        this.isOpen = enumType.unknown() == Unknown.PRESERVED;
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        if (lookup.contains(text)) {
            return string.encodeText(text, json);
        }
        json.hasAmbiguousValues |= hasFallback;
        String unknown = isOpen ? OpenEnumText.unknownValue(text) : null;
        return !(json.isStored && isClosed) && string.encodeText(unknown == null ? text : unknown, json);
    }

    @Override
    void decode(Decoding bytes) {
        if (bytes.isCanonical && hasFallback) {
            String name = string.get(bytes.in);
            bytes.appendQuoted(lookup.contains(name) ? name : "");
        } else {
            string.decode(bytes);
        }
    }

    @Override
    String expected() {
        return isClosed ? "the name of a constant: " + String.join(", ", names) : string.expected();
    }
}
