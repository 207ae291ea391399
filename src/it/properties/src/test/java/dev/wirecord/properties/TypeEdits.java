package dev.wirecord.properties;

import static dev.wirecord.properties.Scalar.pick;

import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Container.Kind;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Open;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@link Edit}s that replace a Java type, mostly by one with the same Kafka type. An edit returns empty where it does not apply. */
final class TypeEdits {

    static final List<Scalar> INT64_TIMES = List.of(Scalar.INSTANT, Scalar.DURATION, Scalar.TIME);

    private static final Map<Scalar, List<Scalar>> STRUCT_LAYOUTS = Map.of(
            Scalar.DECIMAL, List.of(Scalar.INT, Scalar.BYTE_ARRAY),
            Scalar.EXACT_INSTANT, List.of(Scalar.LONG, Scalar.INT),
            Scalar.EXACT_DURATION, List.of(Scalar.LONG, Scalar.INT),
            Scalar.DATE_TIME, List.of(Scalar.LONG, Scalar.INT),
            Scalar.OFFSET_DATE_TIME, List.of(Scalar.LONG, Scalar.INT, Scalar.INT),
            Scalar.ZONED_DATE_TIME, List.of(Scalar.LONG, Scalar.INT, Scalar.STRING));

    private static final Map<String, Scalar> CODE_TYPES =
            Map.of("byte", Scalar.BYTE, "short", Scalar.SHORT, "int", Scalar.INT);

    private TypeEdits() {}

    /** Replaces a scalar in {@code from} by one in {@code to}. */
    static Optional<Declaration> scalar(TypeSite site, List<Scalar> from, List<Scalar> to) {
        return from.contains(site.type()) ? site.with(pick(site.random(), to)) : Optional.empty();
    }

    static Optional<Declaration> flexibleStringToLongText(TypeSite site) {
        return scalar(site, List.of(Scalar.STRING), List.of(Scalar.LONG_TEXT))
                .filter(edited -> edited.flexible().contains(edited.versions()));
    }

    static Optional<Declaration> container(TypeSite site, Kind from, Kind to) {
        return site.type() instanceof Container container && container.kind() == from
                ? site.with(new Container(to, container.element()))
                : Optional.empty();
    }

    static Optional<Declaration> toMap(TypeSite site, Kind from) {
        if (!(site.type() instanceof Container container
                && container.kind() == from
                && container.element() instanceof Struct pair)) {
            return Optional.empty();
        }
        boolean isPair = pair.allFields().size() == 2
                && pair.allFields().stream()
                        .allMatch(field -> field.tag() < 0
                                && field.versions().equals(Versions.ALL)
                                && field.nullable().isNone()
                                && field.defaultValue().isEmpty()
                                && field.absent().isEmpty());
        return isPair ? site.with(new MapType(pair.parts().get(0), pair.parts().get(1))) : Optional.empty();
    }

    static Optional<Declaration> fromMap(TypeSite site, Kind to) {
        return site.type() instanceof MapType map
                ? site.with(new Container(to, record(site, map.parts())))
                : Optional.empty();
    }

    static Optional<Declaration> builtInStructToRecord(TypeSite site) {
        return Optional.ofNullable(STRUCT_LAYOUTS.get(site.type())).flatMap(layout -> site.with(record(site, layout)));
    }

    /** Replaces a sealed interface by a record with its layout: one tagged, nullable field for each case. */
    static Optional<Declaration> sealedToRecord(TypeSite site) {
        if (!(site.type() instanceof Union union)) {
            return Optional.empty();
        }
        Versions flexible = site.declaration().flexible();
        List<Field> fields = union.cases().stream()
                .map(each -> Field.of(
                                site.names().newMember(),
                                new Struct(
                                        site.names().newType(), each.fields(), each.retired(), each.keepsUnknownTags()))
                        .with(copy -> {
                            copy.versions = flexible;
                            copy.tag = union.cases().indexOf(each);
                            copy.tagged = flexible;
                            copy.nullable = Versions.ALL;
                            copy.defaultValue = Optional.of(Field.Default.NULL);
                        }))
                .toList();
        return site.with(StructEdits.record(site.owner().owner(), fields));
    }

    static Optional<Declaration> toggleBox(TypeSite site) {
        if (site.type() instanceof Boxed box) {
            return site.with(box.primitive());
        }
        return site.isFieldType() && TypeRules.isPrimitive(site.type())
                ? site.with(new Boxed((Scalar) site.type()))
                : Optional.empty();
    }

    static Optional<Declaration> wrap(TypeSite site, boolean isAdapter) {
        return site.with(new Wrapper(site.names().newType(), site.names().newMember(), site.type(), isAdapter));
    }

    static Optional<Declaration> unwrap(TypeSite site, boolean isAdapter) {
        return site.type() instanceof Wrapper wrapper && wrapper.isAdapter() == isAdapter
                ? site.with(wrapper.inner())
                : Optional.empty();
    }

    static Optional<Declaration> addTimeAdapter(TypeSite site) {
        return site.type() == Scalar.INSTANT ? site.with(newTimeAdapter(site)) : Optional.empty();
    }

    static Optional<Declaration> removeTimeAdapter(TypeSite site) {
        return site.type() instanceof TimeAdapter ? site.with(Scalar.INSTANT) : Optional.empty();
    }

    static Optional<Declaration> replaceTimeAdapter(TypeSite site) {
        return site.type() instanceof TimeAdapter ? site.with(newTimeAdapter(site)) : Optional.empty();
    }

    static Optional<Declaration> fromOpenEnum(TypeSite site) {
        return site.type() instanceof Open open ? site.with(open.known()) : Optional.empty();
    }

    static Optional<Declaration> toOpenEnum(TypeSite site) {
        return site.type() instanceof EnumType enumType ? site.with(new Open(enumType)) : Optional.empty();
    }

    static Optional<Declaration> plainToEnum(TypeSite site) {
        List<String> constants =
                Stream.generate(site.names()::newMember).limit(2).toList();
        boolean hasFallback = site.random().nextBoolean();
        if (site.type() == Scalar.STRING) {
            return site.with(new EnumType(site.names().newType(), constants, List.of(), "byte", hasFallback));
        }
        return CODE_TYPES.keySet().stream()
                .filter(width -> CODE_TYPES.get(width) == site.type())
                .findFirst()
                .flatMap(width ->
                        site.with(new EnumType(site.names().newType(), constants, List.of(0, 1), width, hasFallback)));
    }

    static Optional<Declaration> enumToPlain(TypeSite site) {
        return site.type() instanceof EnumType type
                ? site.with(type.codes().isEmpty() ? Scalar.STRING : CODE_TYPES.get(type.width()))
                : Optional.empty();
    }

    static Optional<Declaration> toRandomType(TypeSite site) {
        Field field = site.owner().field();
        StructSite struct = site.owner().owner();
        return field.defaultValue().isEmpty() && field.absent().isEmpty()
                ? site.with(struct.newType(site.owner().versions()))
                : Optional.empty();
    }

    private static TimeAdapter newTimeAdapter(TypeSite site) {
        return site.owner().owner().types().timeAdapter(site.names().newType());
    }

    private static Struct record(TypeSite site, List<? extends JavaType> types) {
        return StructEdits.record(
                site.owner().owner(),
                types.stream()
                        .map(type -> Field.of(site.names().newMember(), type))
                        .toList());
    }
}
