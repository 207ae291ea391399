package dev.wirecord.properties;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;

/** Turns a random event into one by name, and into the event with tags that the manual calls equivalent. */
final class ByName {

    private ByName() {}

    /** Returns the event without the attributes that do not apply by name, and with its fields in {@link NameOrder}. */
    static Declaration declared(Declaration event) {
        return mapFields(NameOrder.of(mapFields(event, ByName::withoutJavaBeansName)), ByName::declared);
    }

    /** Returns an event by name with its tags written out, its primitives boxed, and null as every default. */
    static Declaration writtenOut(Declaration event) {
        return mapFields(event, field -> {
            Field boxed = field.with(copy -> {
                copy.tag = tag(field.name());
                copy.tagged = field.versions();
                copy.type = TypeRules.isPrimitive(field.type()) ? new Boxed((Scalar) field.type()) : field.type();
            });
            return withImpliedDefault(boxed);
        });
    }

    /** Returns a field that has no attribute for null or for its default. */
    static Field withImpliedDefault(Field field) {
        boolean isNullable = TypeRules.isNullableInEvent(field.type());
        return field.with(copy -> {
            copy.nullable = isNullable ? Versions.ALL : Versions.NONE;
            copy.defaultValue = isNullable ? Optional.of(Field.Default.NULL) : Optional.empty();
        });
    }

    /** Applies a change to the fields of every struct, and drops record batches, which cannot be tagged. */
    static Declaration mapFields(Declaration event, UnaryOperator<Field> change) {
        UnaryOperator<List<Field>> changeAll = fields -> fields.stream()
                .filter(field -> field.type() != Scalar.RECORDS)
                .map(change)
                .toList();
        Struct body = (Struct) event.body()
                .map(type -> type instanceof Struct struct
                        ? struct.withFields(changeAll.apply(struct.fields()))
                                .withRetired(changeAll.apply(struct.retired()))
                        : type);
        return new Declaration(body, -1, event.versions(), event.flexible(), true, event.isDraft());
    }

    private static Field withoutJavaBeansName(Field field) {
        return field.name().startsWith("is")
                ? field.with(copy -> copy.schemaName = "I" + field.name().replaceAll("\\W|_", ""))
                : field;
    }

    private static Field declared(Field field) {
        boolean isNeverNull = field.nullable().isNone() && !TypeRules.isOptional(field.type()) && field.hasDefault();
        return (isNeverNull ? field : withImpliedDefault(field)).with(copy -> {
            copy.versions =
                    isNeverNull ? Versions.ALL : Versions.from(field.versions().lowest());
            copy.tag = -1;
            copy.tagged = Versions.NONE;
            copy.absent = Optional.empty();
            copy.after = Optional.empty();
            copy.mapKey = false;
            copy.flexible = Optional.empty();
        });
    }

    private static int tag(String name) {
        CRC32 crc = new CRC32();
        crc.update(name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "").getBytes(US_ASCII));
        return (int) (16_384 + crc.getValue() % 2_080_768);
    }
}
