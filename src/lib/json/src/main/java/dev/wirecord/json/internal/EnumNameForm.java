package dev.wirecord.json.internal;

import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Set;

/** An enum that is encoded by the names of its constants. */
final class EnumNameForm extends CheckedStringForm {

    private final Set<String> names;
    private final Set<String> lookup;
    private final boolean isClosed;
    private final boolean hasFallback;

    EnumNameForm(StringForm string, FieldSchema field) {
        super(string);
        LogicalType enumType = LogicalType.of(field);
        this.names = enumType.names();
        this.lookup = Set.copyOf(names);
        this.isClosed = ValidValues.isClosedEnum(field);
        this.hasFallback = ValidValues.hasFallback(field);
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        if (lookup.contains(text)) {
            return string.encodeText(text, json);
        }
        List<String> similar = EnumNames.similar(names, text);
        if (similar.size() == 1) {
            return string.encodeText(similar.get(0), json);
        }
        json.hasAmbiguousValues |= hasFallback;
        String unknown = OpenEnumText.unknownValue(text);
        return !(json.isStored && isClosed) && string.encodeText(unknown == null ? text : unknown, json);
    }

    @Override
    void decode(Decoding bytes) {
        int offset = bytes.in.offset();
        String name = string.get(bytes.in);
        if (lookup.contains(name)) {
            JsonStrings.append(bytes.out, name);
            return;
        }
        bytes.needsValidation = true;
        if (bytes.isCanonical && hasFallback) {
            bytes.appendQuoted("");
        } else if (EnumNames.needsEscape(lookup, name)) {
            bytes.in.moveTo(offset);
            int start = bytes.out.length;
            string.decode(bytes);
            String quoted = bytes.out.cut(start);
            bytes.appendQuoted(OpenEnumText.of(quoted.substring(1, quoted.length() - 1)));
        } else {
            bytes.in.moveTo(offset);
            string.decode(bytes);
        }
    }

    @Override
    String expected() {
        return isClosed ? "the name of a constant: " + String.join(", ", names) : string.expected();
    }
}
