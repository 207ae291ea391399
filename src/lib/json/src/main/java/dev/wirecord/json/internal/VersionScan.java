package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.json.internal.StructOutline.Field;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.util.BitSet;

/**
 * Chooses the version of a stored value in one pass over its JSON. It parses only the values of fields that some version
 * lacks, and leaves all errors to the encoder.
 *
 * <p>A {@code scope} is the range of the versions that write the current struct. Methods with {@code comparesDefault}
 * return whether the value differs from its default; if that parameter is false, the result has no meaning.
 */
final class VersionScan {

    private final MessageForms forms;
    private final Versions range;
    private final JsonParser parser;
    private final VersionLimits limits;
    private final Encoding scratch;

    private VersionScan(MessageForms forms, Versions range, JsonParser parser) {
        this.forms = forms;
        this.range = range;
        this.parser = parser;
        this.limits = new VersionLimits(range);
        this.scratch = new Encoding(parser, new BodyBuffer(32), MissingFields.VERSIONED, /* isStored= */ true);
        scratch.isDropping = true;
        scratch.discardsRetired = true;
    }

    /** Returns the version to write, which is the highest one of the closed range if none can write the value. */
    static int choose(MessageForms forms, JsonSource json, Versions range) {
        if (range.lowest() == range.highest()) {
            return range.highest();
        }
        try (JsonParser parser = json.parser()) {
            VersionScan scan = new VersionScan(forms, range, parser);
            parser.nextToken();
            scan.struct(forms.outline(), range, /* comparesDefault= */ false);
            return scan.limits.choose();
        } catch (IOException | Mismatch e) {
            return range.highest();
        }
    }

    private boolean struct(StructOutline struct, Versions scope, boolean comparesDefault) throws IOException {
        if (!parser.hasToken(JsonToken.START_OBJECT)) {
            parser.skipChildren();
            return true;
        }
        boolean isSet = false;
        BitSet given = struct.notOmittable.isEmpty() ? null : new BitSet();
        for (String name; (name = parser.nextFieldName()) != null; ) {
            parser.nextToken();
            Field field = struct.field(name);
            if (field == null) {
                isSet |= otherMember(struct, name, scope);
                continue;
            }
            isSet |= field(struct, field, scope, comparesDefault);
            if (given != null) {
                given.set(field.index());
            }
        }
        if (given != null) {
            struct.notOmittable.stream()
                    .filter(field -> !given.get(field.index()))
                    .forEach(field -> omitted(field.schema(), scope));
        }
        return isSet;
    }

    private void omitted(FieldSchema field, Versions scope) {
        limits.require(scope.intersect(field.versions()), field.isNullByDefault() ? field.nullable() : Versions.NONE);
    }

    private boolean field(StructOutline owner, Field field, Versions scope, boolean comparesDefault)
            throws IOException {
        if (field.facts().isRetired()) {
            parser.skipChildren();
            return false;
        }
        Versions versions = field.schema().versions();
        boolean isInAll = versions.contains(scope);
        boolean isSet = value(owner, field, isInAll ? scope : scope.intersect(versions), comparesDefault || !isInAll);
        if (isSet && !isInAll) {
            limits.addValue(field.schema(), scope);
        }
        return isSet;
    }

    private boolean value(StructOutline owner, Field field, Versions scope, boolean comparesDefault)
            throws IOException {
        FieldSchema schema = field.schema();
        boolean isNullByDefault = schema.isNullByDefault() && !schema.nullable().isNone();
        if (parser.hasToken(JsonToken.VALUE_NULL) && !schema.nullable().isNone()) {
            limits.require(scope, schema.nullable());
            return !isNullByDefault;
        }
        if (!comparesDefault && (field.struct() == null || field.struct().isUniform)) {
            parser.skipChildren();
            return true;
        }
        if (schema.type() instanceof ArrayType) {
            return elements(field, scope) || isNullByDefault;
        }
        boolean compares = comparesDefault && !isNullByDefault;
        // A decimal or a time has several forms, so only its bytes tell whether it is the default.
        boolean isOneValue = field.kind() == Kind.DECIMAL || field.kind().isTimeStruct();
        if (field.struct() != null && !(compares && isOneValue)) {
            return struct(field.struct(), scope, compares) || isNullByDefault;
        }
        if (!compares) {
            parser.skipChildren();
            return true;
        }
        scratch.out.clear();
        return !forms.lastMember(owner, field).encodeIsDefault(scratch);
    }

    /** Scans an array, or the object of a map, and returns whether it has elements. */
    private boolean elements(Field field, Versions scope) throws IOException {
        StructOutline element = field.struct();
        boolean hasElements = false;
        if (parser.hasToken(JsonToken.START_ARRAY)) {
            for (; parser.nextToken() != JsonToken.END_ARRAY; hasElements = true) {
                if (element == null) {
                    parser.skipChildren();
                } else {
                    struct(element, scope, /* comparesDefault= */ false);
                }
            }
        } else if (parser.hasToken(JsonToken.START_OBJECT) && field.kind() == Kind.MAP && element != null) {
            for (; parser.nextFieldName() != null; hasElements = true) {
                parser.nextToken();
                field(element, element.field(1), scope, /* comparesDefault= */ false);
            }
        } else {
            parser.skipChildren();
        }
        return hasElements;
    }

    private boolean otherMember(StructOutline struct, String name, Versions scope) throws IOException {
        if (name.equals(JsonNames.UNKNOWN_TAGS) && parser.hasToken(JsonToken.START_OBJECT)) {
            return unknownTags(struct, scope);
        }
        // If the range ends below it, the encoder rejects the value only if it has unknown tags.
        if (name.equals(JsonNames.VERSION) && IntegerForm.isLong(parser) && range.contains(parser.getIntValue())) {
            limits.require(range, Versions.from(parser.getIntValue()));
        }
        parser.skipChildren();
        return false;
    }

    private boolean unknownTags(StructOutline struct, Versions scope) throws IOException {
        limits.require(scope, struct.flexible);
        boolean hasTags = false;
        for (String tag; (tag = parser.nextFieldName()) != null; hasTags = true) {
            byte[] data = parser.nextToken() == JsonToken.VALUE_STRING ? BytesForm.parse(parser.getText()) : null;
            parser.skipChildren();
            for (Field field : struct.fields()) {
                if (data != null
                        && field.schema().hasTag()
                        && tag.equals(Integer.toString(field.schema().tag()))) {
                    knownTag(struct, field, data, scope);
                }
            }
        }
        return hasTags;
    }

    // JSON that was written with an earlier schema has the newer fields as bytes, whose layout depends on the version.
    private void knownTag(StructOutline struct, Field field, byte[] data, Versions scope) {
        for (int version = scope.lowest(); version <= scope.highest(); version++) {
            if (!field.facts().isRetired()
                    && !forms.member(struct, field, version).isTagValue(data)) {
                limits.exclude(version);
            }
        }
    }
}
