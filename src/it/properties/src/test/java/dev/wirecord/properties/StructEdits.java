package dev.wirecord.properties;

import static dev.wirecord.properties.Scalar.pick;

import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The {@link Edit}s that add to a record or reorder it. An edit returns empty where it does not apply. */
final class StructEdits {

    private StructEdits() {}

    static Optional<Declaration> addField(StructSite site, boolean isIgnorable) {
        if (!site.isInLatestVersion() || !site.isInNewVersion()) {
            return Optional.empty();
        }
        int version = site.newVersion();
        Field field = site.newField(site.newType(Versions.range(version, version)), version, false);
        return Optional.of(MessageEdits.addVersion(site.withField(field.with(copy -> copy.ignorable = isIgnorable))));
    }

    static Optional<Declaration> addFieldToReleasedVersion(StructSite site) {
        return Optional.of(site.withField(site.newField(Scalar.INT, site.randomVersion(site.versions()), false)));
    }

    static Optional<Declaration> addScalarTag(StructSite site) {
        Scalar type = pick(site.random(), List.of(Scalar.INT, Scalar.STRING, Scalar.INSTANT, Scalar.DECIMAL));
        return addTag(site, versions -> Field.of("", type)).filter(edited -> !site.isInSet());
    }

    static Optional<Declaration> addRandomTag(StructSite site) {
        return addTag(site, versions -> site.newField(site.newType(versions), versions.lowest(), true));
    }

    static Optional<Declaration> addNanTag(StructSite site) {
        return addTag(
                site,
                versions -> Field.of("", Scalar.DOUBLE).with(copy -> copy.defaultValue = Optional.of(Double.NaN)));
    }

    static Optional<Declaration> addRecordTag(StructSite site) {
        Struct type = record(site, List.of(Field.of(site.names().newMember(), Scalar.INT)));
        Versions flexible = site.flexibleVersions();
        return flexible.isNone()
                ? Optional.empty()
                : Optional.of(site.withField(asTag(site, Field.of("", type), flexible.lowest())));
    }

    /** Adds a tag that the first flexible version lacks, so that a program that keeps it must not write that version. */
    static Optional<Declaration> addTagToLatestVersion(StructSite site) {
        Versions flexible = site.flexibleVersions();
        return flexible.lowest() < flexible.highest()
                ? Optional.of(site.withField(site.newField(Scalar.INT, flexible.highest(), true)))
                : Optional.empty();
    }

    static Optional<Declaration> addTagWithVersionedLayout(StructSite site) {
        Versions flexible = site.flexibleVersions();
        return versionedRecord(site, flexible)
                .map(type -> site.withField(asTag(site, Field.of("", type), flexible.lowest())));
    }

    /** Adds a tag as retired, to a record whose released readers would keep it once it is restored. */
    static Optional<Declaration> addRetiredTagWithVersionedLayout(StructSite site) {
        Struct struct = site.struct();
        Versions flexible = site.flexibleVersions();
        return versionedRecord(site, flexible)
                .filter(type -> struct.keepsUnknownTags() && struct.retired().isEmpty())
                .map(type -> asTag(site, Field.of("", type), flexible.lowest()))
                .map(field -> site.with(struct.withRetired(List.of(field))));
    }

    /** Returns a record whose layout differs within {@code versions}, often without a change in size. */
    static Optional<Struct> versionedRecord(StructSite site, Versions versions) {
        if (versions.lowest() >= versions.highest()) {
            return Optional.empty();
        }
        int first = site.randomVersion(Versions.range(versions.lowest() + 1, versions.highest()));
        Field earlier = Field.of(site.names().newMember(), Scalar.INT)
                .with(copy -> copy.versions = Versions.range(0, first - 1));
        Field later = Field.of(site.names().newMember(), Scalar.INT).with(copy -> copy.versions = Versions.from(first));
        Field nullable =
                Field.of(site.names().newMember(), Scalar.DECIMAL).with(copy -> copy.nullable = Versions.from(first));
        return Optional.of(record(
                site,
                pick(
                        site.random(),
                        List.of(List.of(earlier, later), List.of(earlier, later), List.of(later), List.of(nullable)))));
    }

    static Struct record(StructSite site, List<Field> fields) {
        return new Struct(site.names().newType(), fields, List.of(), false);
    }

    static Optional<Declaration> setKeepsUnknownTags(StructSite site, boolean keeps) {
        Struct struct = site.struct();
        return Optional.of(site.with(new Struct(struct.name(), struct.fields(), struct.retired(), keeps)));
    }

    static Optional<Declaration> swapFields(StructSite site) {
        List<Field> fields = new ArrayList<>(site.struct().fields());
        if (fields.size() < 2) {
            return Optional.empty();
        }
        Collections.swap(
                fields, site.random().nextInt(fields.size()), site.random().nextInt(fields.size()));
        return Optional.of(site.with(site.struct().withFields(fields)));
    }

    static Optional<Declaration> swapTags(StructSite site) {
        List<Field> fields = site.struct().fields().stream()
                .map(field ->
                        field.tag() == 0 || field.tag() == 1 ? field.with(copy -> copy.tag = 1 - copy.tag) : field)
                .toList();
        return Optional.of(site.with(site.struct().withFields(fields)))
                .filter(edited -> site.nextTag() >= 2 && site.struct().retired().isEmpty());
    }

    static Optional<Declaration> restoreRetiredField(StructSite site) {
        return replaceRetired(site, List::of);
    }

    static Optional<Declaration> reuseRetiredTag(StructSite site) {
        return replaceRetired(site, field -> List.of(FieldEdits.renamed(field, site.names())));
    }

    static Optional<Declaration> deleteRetiredField(StructSite site) {
        return replaceRetired(site, field -> List.of());
    }

    /** Deletes the field that was retired last, and adds the given fields in its place. */
    private static Optional<Declaration> replaceRetired(StructSite site, Function<Field, List<Field>> replacements) {
        List<Field> retired = new ArrayList<>(site.struct().retired());
        if (retired.isEmpty()) {
            return Optional.empty();
        }
        Field last = retired.remove(retired.size() - 1);
        List<Field> fields = new ArrayList<>(site.struct().inWireOrder());
        int position = fields.contains(last) ? fields.indexOf(last) : fields.size();
        fields.addAll(position, replacements.apply(last.with(copy -> copy.after = Optional.empty())));
        fields.removeIf(field -> field.after().isPresent());
        return Optional.of(site.with(site.struct().withFields(fields).withRetired(retired)));
    }

    /** Adds a tag from a random flexible version on. {@code fields} gets the released versions that have it. */
    private static Optional<Declaration> addTag(StructSite site, Function<Versions, Field> fields) {
        Versions flexible = site.flexibleVersions();
        if (flexible.isNone()) {
            return Optional.empty();
        }
        int first = site.random().nextBoolean() ? flexible.lowest() : site.randomVersion(flexible);
        Field field =
                fields.apply(Versions.range(first, site.declaration().versions().highest()));
        return Optional.of(site.withField(asTag(site, field, first)));
    }

    private static Field asTag(StructSite site, Field field, int first) {
        return field.with(copy -> {
            copy.component = site.names().newMember();
            copy.versions = Versions.from(first);
            copy.tag = site.nextTag();
            copy.tagged = copy.versions;
        });
    }
}
