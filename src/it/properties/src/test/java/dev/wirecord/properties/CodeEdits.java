package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.Open;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.Union;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The {@link Edit}s of enums and sealed interfaces, for all their uses. An edit returns empty where it does not apply. */
final class CodeEdits {

    private CodeEdits() {}

    static Optional<Declaration> addConstant(TypeSite site, boolean withFallback) {
        if (hasFallback(site) != withFallback) {
            return Optional.empty();
        }
        return editEnum(site, type -> {
            List<Integer> codes =
                    type.codes().isEmpty() ? List.of() : append(type.codes(), Collections.max(type.codes()) + 1);
            return with(type, append(type.constants(), site.names().newMember()), codes);
        });
    }

    static Optional<Declaration> removeConstant(TypeSite site) {
        return editEnum(
                site,
                type -> type.constants().size() < 2
                        ? type
                        : with(type, withoutLast(type.constants()), withoutLast(type.codes())));
    }

    static Optional<Declaration> removeOpenConstant(TypeSite site) {
        return site.type() instanceof Open ? removeConstant(site) : Optional.empty();
    }

    static Optional<Declaration> renameConstant(TypeSite site, boolean hasCodes) {
        return editEnum(
                site,
                type -> type.codes().isEmpty() == hasCodes
                        ? type
                        : with(
                                type,
                                append(
                                        withoutLast(type.constants()),
                                        site.names().newMember()),
                                type.codes()));
    }

    static Optional<Declaration> reverseCodes(TypeSite site) {
        return editEnum(site, type -> with(type, type.constants(), reversed(type.codes())));
    }

    static Optional<Declaration> setEnumFallback(TypeSite site, boolean hasFallback) {
        return editEnum(
                site, type -> new EnumType(type.name(), type.constants(), type.codes(), type.width(), hasFallback));
    }

    static Optional<Declaration> addCase(TypeSite site, boolean withFallback) {
        if (hasFallback(site) != withFallback) {
            return Optional.empty();
        }
        Field field = Field.of(site.names().newMember(), Scalar.LONG);
        return editCases(
                site, cases -> append(cases, StructEdits.record(site.owner().owner(), List.of(field))));
    }

    static Optional<Declaration> addCaseWithVersionedLayout(TypeSite site) {
        return StructEdits.versionedRecord(site.owner().owner(), site.owner().versions())
                .filter(added -> hasFallback(site))
                .flatMap(added -> editCases(site, cases -> append(cases, added)));
    }

    static Optional<Declaration> removeCase(TypeSite site) {
        return editCases(site, cases -> cases.size() < 2 ? cases : withoutLast(cases));
    }

    static Optional<Declaration> renameCase(TypeSite site) {
        if (!(site.type().unwrapped() instanceof Union union)) {
            return Optional.empty();
        }
        return Optional.of(rename(site, Scalar.pick(site.random(), union.cases())));
    }

    static Optional<Declaration> renameRecord(TypeSite site) {
        return site.type() instanceof Struct struct ? Optional.of(rename(site, struct)) : Optional.empty();
    }

    static Optional<Declaration> reverseCases(TypeSite site) {
        return editCases(site, CodeEdits::reversed);
    }

    static Optional<Declaration> setSealedFallback(TypeSite site, boolean hasFallback) {
        return editUnion(site, union -> new Union(union.name(), union.cases(), hasFallback));
    }

    private static boolean hasFallback(TypeSite site) {
        JavaType leaf = site.type().unwrapped();
        return site.type() instanceof Open
                || (leaf instanceof EnumType type && type.hasFallback())
                || (leaf instanceof Union union && union.hasFallback());
    }

    private static Declaration rename(TypeSite site, Struct struct) {
        return site.declaration()
                .replace(
                        struct.name(),
                        new Struct(
                                site.names().newType(), struct.fields(), struct.retired(), struct.keepsUnknownTags()));
    }

    private static Optional<Declaration> editEnum(TypeSite site, Function<EnumType, EnumType> edit) {
        return site.type().unwrapped() instanceof EnumType type
                ? Optional.of(site.declaration().with(edit.apply(type)))
                : Optional.empty();
    }

    private static Optional<Declaration> editCases(TypeSite site, Function<List<Struct>, List<Struct>> edit) {
        return editUnion(site, union -> new Union(union.name(), edit.apply(union.cases()), union.hasFallback()));
    }

    private static Optional<Declaration> editUnion(TypeSite site, Function<Union, Union> edit) {
        return site.type().unwrapped() instanceof Union union
                ? Optional.of(site.declaration().with(edit.apply(union)))
                : Optional.empty();
    }

    private static EnumType with(EnumType type, List<String> constants, List<Integer> codes) {
        return new EnumType(type.name(), constants, codes, type.width(), type.hasFallback());
    }

    private static <E> List<E> append(List<E> list, E element) {
        return Stream.concat(list.stream(), Stream.of(element)).toList();
    }

    private static <E> List<E> withoutLast(List<E> list) {
        return list.subList(0, Math.max(0, list.size() - 1));
    }

    private static <E> List<E> reversed(List<E> list) {
        List<E> copy = new ArrayList<>(list);
        Collections.reverse(copy);
        return copy;
    }
}
