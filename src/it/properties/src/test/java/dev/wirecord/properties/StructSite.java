package dev.wirecord.properties;

import dev.wirecord.properties.ClassName.Location;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Container.Kind;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A use of a record that an {@link Edit} can change, with the message versions in which that use exists. */
record StructSite(Declaration declaration, Struct struct, Versions versions, Random random, NumberedNames names) {

    /** Returns the message and the records within it that some version has. */
    static List<StructSite> of(Declaration declaration, Random random, NumberedNames names) {
        StructSite message = new StructSite(declaration, declaration.body(), declaration.versions(), random, names);
        return message.within(declaration.body(), declaration.versions()).toList();
    }

    private Stream<StructSite> within(JavaType type, Versions around) {
        if (!(type instanceof Struct each)) {
            return type.parts().stream().flatMap(part -> within(part, around));
        }
        StructSite site = new StructSite(declaration, each, around, random, names);
        return Stream.concat(Stream.of(site), site.records());
    }

    /** Returns the records within the fields, at any depth. */
    Stream<StructSite> records() {
        return fields().stream().flatMap(site -> within(site.field().type(), site.versions()));
    }

    /** Returns the records within the retired fields. */
    Stream<StructSite> retiredRecords() {
        return struct.retired().stream()
                .filter(field -> field.versions().intersects(versions))
                .flatMap(field -> within(field.type(), field.versions().intersect(versions)));
    }

    /** Returns the fields that some version has. */
    List<FieldSite> fields() {
        return struct.fields().stream()
                .filter(field -> field.versions().intersects(versions))
                .map(field -> new FieldSite(this, field))
                .toList();
    }

    Declaration with(Struct changed) {
        return declaration.with(changed);
    }

    /** Inserts a field at a random position. */
    Declaration withField(Field field) {
        List<Field> fields = new ArrayList<>(struct.fields());
        fields.add(random.nextInt(fields.size() + 1), field);
        return with(struct.withFields(fields));
    }

    Versions flexibleVersions() {
        return versions.intersect(declaration.flexible());
    }

    int newVersion() {
        return declaration.versions().highest() + 1;
    }

    boolean isInLatestVersion() {
        return versions.contains(declaration.versions().highest());
    }

    /** Returns whether the record also exists in the version that the next edit adds. */
    boolean isInNewVersion() {
        Declaration next = MessageEdits.addVersion(declaration);
        return of(next, random, names).stream()
                .anyMatch(site -> site.struct.equals(struct) && site.isInLatestVersion());
    }

    /** Returns whether any use of the record is within the elements of a set. */
    boolean isInSet() {
        return declaration
                .body()
                .walk()
                .anyMatch(type -> type instanceof Container container
                        && container.kind() == Kind.SET
                        && container.walk().anyMatch(struct::equals));
    }

    int nextTag() {
        return struct.allFields().stream().mapToInt(Field::tag).max().orElse(-1) + 1;
    }

    int randomVersion(Versions range) {
        return random.nextInt(range.lowest(), range.highest() + 1);
    }

    RandomTypes types() {
        return new RandomTypes(random, names, declaration.flexible(), declaration.isEvent(), RandomTypes.Size.SMALL);
    }

    /** Returns a small random type that is valid in the given message versions. */
    JavaType newType(Versions around) {
        return types().next(
                        typeSite(around),
                        type -> TypeRules.isComponent(type)
                                && type != Scalar.RECORDS
                                && type.walk().count() <= 5);
    }

    /** Returns a field with a new name and random attributes, for the message versions from {@code first}. */
    Field newField(JavaType type, int first, boolean isTagged) {
        Versions range = Versions.from(first);
        return new RandomFields(
                        random,
                        names,
                        typeSite(Versions.range(first, first)),
                        declaration.flexible(),
                        declaration.isEvent())
                .unnamed(type, range, isTagged)
                .with(copy -> {
                    copy.component = names.newMember();
                    copy.tag = isTagged ? nextTag() : -1;
                    copy.tagged = isTagged ? range : Versions.NONE;
                });
    }

    private static RandomTypes.Site typeSite(Versions around) {
        return new RandomTypes.Site(Location.MESSAGE_PACKAGE, around, 1);
    }
}
