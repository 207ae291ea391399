package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A field that an {@link Edit} can change. */
record FieldSite(StructSite owner, Field field) {

    /** Returns the message versions that have this use of the field. */
    Versions versions() {
        return field.versions().intersect(owner.versions());
    }

    Declaration with(Consumer<Field.Copy> change) {
        Struct struct = owner.struct();
        Field changed = field.with(change);
        // A retired field names the component before it.
        List<Field> retired = struct.retired().stream()
                .map(each -> each.after().equals(Optional.of(field.component()))
                        ? each.with(copy -> copy.after = Optional.of(changed.component()))
                        : each)
                .toList();
        return owner.with(struct.withRetired(retired)
                .withFields(struct.fields().stream()
                        .map(each -> each.equals(field) ? changed : each)
                        .toList()));
    }

    Struct structWithoutField() {
        Struct struct = owner.struct();
        return struct.withFields(
                struct.fields().stream().filter(each -> !each.equals(field)).toList());
    }

    /** Returns the type of the field and, recursively, its type arguments. */
    List<TypeSite> types() {
        return within(field.type(), UnaryOperator.identity()).toList();
    }

    private Stream<TypeSite> within(JavaType type, UnaryOperator<JavaType> fieldType) {
        List<JavaType> arguments = type instanceof Container || type instanceof MapType ? type.parts() : List.of();
        Stream<TypeSite> inner = IntStream.range(0, arguments.size())
                .boxed()
                .flatMap(i -> within(arguments.get(i), replacement -> {
                    List<JavaType> changed = new ArrayList<>(arguments);
                    changed.set(i, replacement);
                    return fieldType.apply(type.withParts(changed));
                }));
        return Stream.concat(Stream.of(new TypeSite(this, type, fieldType)), inner);
    }
}
