package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.Conversion;
import dev.wirecord.processor.conversion.NamedEnumConversion;
import dev.wirecord.processor.conversion.NullableOptional;
import dev.wirecord.processor.conversion.OpenEnumConversion;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.Versions;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A field that is one enum name, which the runtime's {@code EnumCodec} reads and writes without a string in between.
 *
 * @param value the conversion of the enum or the {@code OpenEnum}
 * @param isOptional whether the component is an {@code Optional} of that
 */
record EnumField(NamedEnumConversion constants, Conversion value, boolean isOptional) {

    /** Returns the field as an enum name; empty if it is anything else, or needs its name as a string. */
    static Optional<EnumField> of(FieldModel field, StructModel owner, MessageModel message) {
        Conversion value =
                field.conversion() instanceof NullableOptional optional ? optional.inner() : field.conversion();
        Conversion constants = value instanceof OpenEnumConversion open ? open.constants() : value;
        if (!(constants instanceof NamedEnumConversion named) || !isAlwaysCompact(field.schema(), owner, message)) {
            return Optional.empty();
        }
        // An unknown value with the name of the default is omitted too, which only a comparison of the names shows.
        boolean comparesNames = value instanceof OpenEnumConversion
                && field.schema().hasTag()
                && !field.schema().isNullByDefault();
        boolean isOptional = field.conversion() instanceof NullableOptional optional && !optional.isNullWhenEmpty();
        return comparesNames ? Optional.empty() : Optional.of(new EnumField(named, value, isOptional));
    }

    private static boolean isAlwaysCompact(FieldSchema field, StructModel owner, MessageModel message) {
        Versions all = message.schema().versions();
        Versions flexible = owner.schema().flexible(message.schema().flexible());
        return IntStream.rangeClosed(all.lowest(), all.highest())
                .filter(field::isPositional)
                .allMatch(version -> field.isCompact(version, flexible));
    }

    /** Returns the type that is read and written. */
    TypeName type() {
        return value.javaType();
    }

    /** Emits the value that is read for a field that is absent. */
    CodeBlock defaultValue(FieldSchema field, HelperMethods scope) {
        return field.isNullByDefault() ? CodeBlock.of("null") : value.defaultValue(field, CodeBlock.of(""), scope);
    }

    /** Emits the value that is written for a component. */
    CodeBlock fromComponent(CodeBlock component) {
        return isOptional ? CodeBlock.of("$L.orElse(null)", component) : component;
    }

    /** Emits the component for a value that was read. */
    CodeBlock toComponent(CodeBlock read) {
        return isOptional ? CodeBlock.of("$T.ofNullable($L)", Optional.class, read) : read;
    }

    /** Emits the expression that reads the value. */
    CodeBlock read(boolean nullable, LookupTables tables) {
        return CodeBlock.of(
                "$L.read$L$L(in)",
                tables.codec(constants),
                nullable ? "Nullable" : "",
                value instanceof OpenEnumConversion ? "Open" : "");
    }
}
