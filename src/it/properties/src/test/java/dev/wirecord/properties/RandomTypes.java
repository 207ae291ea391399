package dev.wirecord.properties;

import static dev.wirecord.properties.Scalar.pick;

import dev.wirecord.properties.ClassName.Location;
import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Container.Kind;
import dev.wirecord.properties.JavaType.Declared;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Open;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the types of one declaration. {@link TypeRules} says which of them can be combined. */
final class RandomTypes {

    /** Where a type is used: by a type in {@code location}, in the message versions {@code versions}. */
    record Site(Location location, Versions versions, int depth) {
        Site deeper() {
            return new Site(location, versions, depth + 1);
        }

        Site within(ClassName owner) {
            return new Site(owner.location(), versions, depth + 1);
        }
    }

    /**
     * The limits of a message: the number of its fields, and the depth beyond which types have no parts.
     *
     * @param isEdited whether tests edit the message. It then starts without a draft and without {@linkplain
     *     RandomFields#varyEncodings varied encodings}, which the edits do not handle
     */
    record Size(int maxFields, int maxDepth, boolean isEdited) {
        static final Size SMALL = new Size(3, 2, true);
        static final Size LARGE = new Size(8, 4, false);
    }

    private final Random random;
    private final Names names;
    private final Versions flexible;
    private final boolean isEvent;
    private final Size size;
    private final List<Declared> reusable = new ArrayList<>();

    RandomTypes(Random random, Names names, Versions flexible, boolean isEvent, Size size) {
        this.random = random;
        this.names = names;
        this.flexible = flexible;
        this.isEvent = isEvent;
        this.size = size;
    }

    Struct struct(ClassName name, Site site) {
        RandomFields fields = new RandomFields(random, names, site, flexible, isEvent);
        int count = site.depth() == 0 ? 1 + random.nextInt(size.maxFields()) : random.nextInt(4);
        for (int i = 0; i < count; i++) {
            Field field = fields.add(
                    versions -> next(new Site(name.location(), versions, site.depth() + 1), TypeRules::isComponent));
            // A deeper type may still be discarded together with the type around it.
            if (site.depth() == 0) {
                field.type().walk().filter(Declared.class::isInstance).forEach(each -> reusable.add((Declared) each));
            }
        }
        if (!size.isEdited()) {
            fields.varyEncodings();
        }
        List<Field> retired = fields.all().stream()
                .filter(field -> field.isAlwaysTagged() && random.nextInt(4) == 0)
                .toList();
        List<Field> active =
                fields.all().stream().filter(field -> !retired.contains(field)).toList();
        return new Struct(name, active, retired, random.nextInt(4) == 0);
    }

    JavaType next(Site site, Predicate<JavaType> isAllowed) {
        return Stream.generate(() -> any(site)).filter(isAllowed).findFirst().orElseThrow();
    }

    private JavaType any(Site site) {
        return switch (random.nextInt(site.depth() > size.maxDepth() ? 10 : 25)) {
            case 0, 1 -> enumType(names.next(site.location()));
            case 2, 3 -> reused(site);
            case 4 -> random.nextBoolean() ? new Open(enumType(names.next(site.location()))) : boxed();
            case 5 -> random.nextInt(3) == 0 ? timeAdapter(names.next(site.location())) : scalar();
            case 10, 11, 12, 13 -> struct(names.next(site.location()), site);
            case 14, 15 -> wrapper(names.next(site.location()), site);
            case 16 -> flexible.contains(site.versions()) ? union(names.next(site.location()), site) : scalar();
            case 17, 18 -> new MapType(next(site.deeper(), TypeRules::isKey), any(site.deeper()));
            case 19, 20, 21, 22, 23 -> container(pick(random, List.of(Kind.values())), site);
            case 24 ->
                new Container(pick(random, List.of(Kind.LIST, Kind.SET)), pair(names.next(site.location()), site));
            default -> scalar();
        };
    }

    private Scalar scalar() {
        return pick(
                random,
                Stream.of(Scalar.values())
                        .filter(each -> each.occursIn(isEvent))
                        .toList());
    }

    private Boxed boxed() {
        return new Boxed(pick(
                random,
                Stream.of(Scalar.values())
                        .filter(each -> each.javaClass.isPrimitive())
                        .toList()));
    }

    private JavaType reused(Site site) {
        List<Declared> candidates = reusable.stream()
                .filter(type -> type.name().location().compareTo(site.location()) >= 0)
                .filter(type ->
                        flexible.contains(site.versions()) || type.walk().noneMatch(Union.class::isInstance))
                .toList();
        return candidates.isEmpty() ? scalar() : pick(random, candidates);
    }

    private Container container(Kind kind, Site site) {
        return new Container(kind, next(site.deeper(), element -> TypeRules.isElement(kind, element)));
    }

    private EnumType enumType(ClassName name) {
        int count = 1 + random.nextInt(3);
        Set<String> taken = new HashSet<>();
        List<String> constants =
                Stream.generate(() -> names.newMember(taken)).limit(count).toList();
        int first = pick(random, List.of(0, 0, -1, 100));
        List<Integer> codes = random.nextInt(3) == 0
                ? List.of()
                : IntStream.range(first, first + count).boxed().toList();
        return new EnumType(
                name, constants, codes, pick(random, List.of("byte", "short", "int")), random.nextBoolean());
    }

    TimeAdapter timeAdapter(ClassName name) {
        return new TimeAdapter(name, random.nextLong(1, 1L << 41));
    }

    /** Returns a record with the layout of a map entry. */
    private Struct pair(ClassName name, Site site) {
        RandomFields fields = new RandomFields(random, names, site, flexible, isEvent);
        fields.addPlain(next(site.within(name), TypeRules::isKey));
        fields.addPlain(next(site.within(name), type -> type != Scalar.RECORDS && TypeRules.isComponent(type)));
        return new Struct(name, fields.all(), List.of(), false);
    }

    private Wrapper wrapper(ClassName name, Site site) {
        JavaType inner = next(site.within(name), TypeRules::isWrappable);
        return new Wrapper(name, names.newMember(new HashSet<>()), inner, random.nextInt(3) == 0);
    }

    private Union union(ClassName name, Site site) {
        return new Union(
                name,
                Stream.generate(() -> struct(names.near(name), site.within(name)))
                        .limit(1 + random.nextInt(3))
                        .toList(),
                random.nextBoolean());
    }
}
