package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Container.Kind;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Open;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import dev.wirecord.properties.Meaning.Absent;
import dev.wirecord.properties.Meaning.Choice;
import dev.wirecord.properties.Meaning.Elements;
import dev.wirecord.properties.Meaning.Fallback;
import dev.wirecord.properties.Meaning.Leaf;
import dev.wirecord.properties.Meaning.Member;
import dev.wirecord.properties.Meaning.Members;
import dev.wirecord.properties.Meaning.UnknownCode;
import dev.wirecord.type.OpenEnum;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives the {@link Meaning} of the objects of one compiled declaration. */
final class Meanings {

    private final JavaObjects objects;
    private final IdentityHashMap<Field, Optional<Meaning>> defaults = new IdentityHashMap<>();
    private final Map<Class<?>, RecordComponent[]> components = new HashMap<>();

    Meanings(JavaObjects objects) {
        this.objects = objects;
    }

    Member member(Field field, Meaning value) {
        return new Member(field, value, defaultOf(field));
    }

    Optional<Meaning> defaultOf(Field field) {
        // computeIfAbsent does not allow the recursion.
        if (!defaults.containsKey(field)) {
            defaults.put(
                    field, field.hasDefault() ? Optional.of(of(field, objects.defaultOf(field))) : Optional.empty());
        }
        return defaults.get(field);
    }

    Meaning of(JavaType type, Object value) {
        if (type instanceof Struct struct) {
            List<Member> known =
                    new ArrayList<>(members(struct.fields(), components(value)).known());
            // The record lacks them, but its readers get their defaults.
            struct.retiredUntagged()
                    .forEach(field -> known.add(member(field, defaultOf(field).orElseThrow())));
            return new Members(known, List.of());
        }
        if (type instanceof Union union) {
            return choice(union, value);
        }
        if (type instanceof Wrapper wrapper) {
            return of(wrapper.inner(), components(value).get(0));
        }
        if (type instanceof Boxed box) {
            return of(box.primitive(), value);
        }
        if (type instanceof Open open) {
            return openEnum(open, (OpenEnum<?>) value);
        }
        if (type instanceof EnumType enumType) {
            return enumType.constants().contains(value.toString())
                    ? new Leaf(type, value.toString())
                    : Fallback.FALLBACK;
        }
        if (type instanceof MapType map) {
            Stream<Meaning> entries = ((Map<?, ?>) value)
                    .entrySet().stream()
                            .map(entry -> members(map.entryFields(), List.of(entry.getKey(), entry.getValue())));
            return new Elements(entries.toList(), false);
        }
        if (type instanceof Container container) {
            return new Elements(
                    elements(value)
                            .map(element -> of(container.element(), element))
                            .toList(),
                    container.kind() != Kind.SET);
        }
        return Leaves.of(type, value);
    }

    private Meaning of(Field field, Object value) {
        Optional<?> present =
                TypeRules.isOptional(field.type()) ? elements(value).findFirst() : Optional.ofNullable(value);
        return present.map(each -> of(field.presentType(), each)).orElseGet(() -> new Absent(Leaves.reserved(field)));
    }

    private Members members(List<Field> fields, List<Object> values) {
        return new Members(
                IntStream.range(0, fields.size())
                        .mapToObj(i -> member(fields.get(i), of(fields.get(i), values.get(i))))
                        .toList(),
                List.of());
    }

    private Meaning choice(Union union, Object value) {
        String name = value.getClass().getSimpleName();
        return union.cases().stream()
                .filter(each -> each.name().simpleName().equals(name))
                .findFirst()
                .map(each -> new Choice(name, of(each, value), true))
                .orElseGet(() -> new Choice(name, new Members(List.of(), List.of()), false));
    }

    private Meaning openEnum(Open type, OpenEnum<?> value) {
        if (value.isKnown()) {
            return of(type.known(), value.constant().orElseThrow());
        }
        return new UnknownCode(value.unknownName()
                .map(name -> Leaves.of(Scalar.STRING, name))
                .orElseGet(() -> Leaves.of(Scalar.INT, value.unknownCode().orElseThrow())));
    }

    private List<Object> components(Object record) {
        if (!(record instanceof Record)) {
            return DeepText.fieldsOfClass(record).orElseThrow();
        }
        return Stream.of(components.computeIfAbsent(record.getClass(), Class::getRecordComponents))
                .map(component -> DeepText.get(component, record))
                .toList();
    }

    private static Stream<?> elements(Object container) {
        if (container instanceof Collection<?> collection) {
            return collection.stream();
        }
        if (container instanceof Optional<?> optional) {
            return optional.stream();
        }
        if (container instanceof OptionalInt optional) {
            return optional.stream().boxed();
        }
        if (container instanceof OptionalLong optional) {
            return optional.stream().boxed();
        }
        return container instanceof OptionalDouble optional
                ? optional.stream().boxed()
                : IntStream.range(0, Array.getLength(container)).mapToObj(i -> Array.get(container, i));
    }
}
