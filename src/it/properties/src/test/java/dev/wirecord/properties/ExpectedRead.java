package dev.wirecord.properties;

import dev.wirecord.conversation.KafkaError;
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
import dev.wirecord.properties.Meaning.Absent;
import dev.wirecord.properties.Meaning.Choice;
import dev.wirecord.properties.Meaning.Elements;
import dev.wirecord.properties.Meaning.Fallback;
import dev.wirecord.properties.Meaning.Leaf;
import dev.wirecord.properties.Meaning.Member;
import dev.wirecord.properties.Meaning.Members;
import dev.wirecord.properties.Meaning.UnknownCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Predicts what a generation reads. It matches fields, constants and cases by name, and never by position, tag or code.
 *
 * <p>Every loss and every error that it allows is one that the manual lists. Where the reader cannot represent a value
 * and the manual has no such rule, the prediction is the value as it was sent, which no decoded value matches.
 */
final class ExpectedRead {

    private final Generation reader;
    private final CompilerNotes notes;
    private final int version;
    private final boolean isFromOtherVersion;
    private final Deque<Field> path = new ArrayDeque<>();
    private final Meaning received;
    private boolean mayFail;
    private boolean mayChangeBytes;

    /** Counts the documented losses that can make two set elements or two map keys equal. */
    private int merges;

    /** @param isFromOtherVersion whether the writer had read the value in another version */
    ExpectedRead(Meaning sent, Generation reader, CompilerNotes notes, int version, boolean isFromOtherVersion) {
        this.reader = reader;
        this.notes = notes;
        this.version = version;
        this.isFromOtherVersion = isFromOtherVersion;
        this.received = read(sent, reader.declaration().body());
    }

    Meaning meaning() {
        return received;
    }

    boolean mayFail() {
        return mayFail;
    }

    /** Returns whether the reader may write other bytes than it has read. */
    boolean mayChangeBytes() {
        return mayChangeBytes;
    }

    private Meaning read(Meaning sent, JavaType type) {
        if (type instanceof Wrapper || type instanceof Boxed) {
            return read(sent, type.parts().get(0));
        }
        if (sent instanceof UnknownCode unknown) {
            return read(unknown.original(), type);
        }
        if (sent instanceof Members members && type instanceof Struct struct) {
            return struct(members, struct);
        }
        if (sent instanceof Choice choice && type instanceof Union union) {
            return choice(choice, union);
        }
        if (sent instanceof Elements elements && type instanceof Container container) {
            return collection(elements, container);
        }
        if (sent instanceof Elements entries && type instanceof MapType map) {
            return map(entries, map);
        }
        if (sent instanceof Leaf leaf && type.unwrapped() instanceof EnumType enumType) {
            return constant(leaf, enumType, type instanceof Open);
        }
        return sent instanceof Leaf leaf && type.unwrapped() instanceof Scalar ? scalar(leaf, type) : sent;
    }

    private Member member(Member sent, Field field) {
        Optional<Leaf> reserved = Leaves.reserved(field);
        Meaning value = sent.value() instanceof UnknownCode unknown ? unknown.original() : sent.value();
        path.push(field);
        if (value instanceof Absent absent
                && hasMeaningNote()
                && !field.canBeAbsent()
                && absent.reserved().isPresent()) {
            value = absent.reserved().orElseThrow();
        }
        boolean isReserved = value instanceof Leaf leaf
                && hasMeaningNote()
                && sent.field().absent().isEmpty()
                && reserved.map(Leaf::value).equals(Optional.of(Leaves.plain(leaf)));
        Meaning result =
                value instanceof Absent || isReserved ? new Absent(reserved) : read(value, field.presentType());
        path.pop();
        return reader.meanings().member(field, result);
    }

    private Meaning struct(Members sent, Struct struct) {
        if (isMapEntry(sent)) {
            return byPosition(sent, struct.fields());
        }
        List<Member> unmatched = new ArrayList<>(sent.known());
        // Such a field may have had another type, and so another default.
        unmatched.removeIf(
                member -> !member.field().versions().contains(version) && notes.isInChangedDraft(member.field()));
        unmatched.addAll(sent.kept());
        // A program that keeps a tag and writes another version can move it to one that lacks a nested tag or a null.
        mayFail |= isFromOtherVersion && unmatched.stream().anyMatch(this::needsOtherVersion);
        List<Member> known = new ArrayList<>();
        for (Field field : struct.fields()) {
            Optional<Member> source =
                    unmatched.stream().filter(member -> isSame(member, field)).findFirst();
            source.ifPresent(unmatched::remove);
            // The writer omits a retired field where it is tagged, but this reader writes a NaN default.
            mayChangeBytes |= source.filter(member -> member.field().after().isPresent() && hasNotedNanDefault(member))
                    .isPresent();
            known.add(source.map(member -> member(member, field)).orElseGet(() -> omitted(field)));
        }
        for (Field field : struct.retiredUntagged()) {
            // The default may differ from the writer's, because no locked version used it before.
            mayChangeBytes |= unmatched.removeIf(member -> isSame(member, field)) && notes.warnAbout(field);
            known.add(omitted(field));
        }
        List<Member> kept = new ArrayList<>();
        for (Member member : unmatched) {
            // Inside a kept tag, a nested tag can move to a version that lacks it.
            boolean isMoved = isFromOtherVersion
                    && member.field().tag() >= 0
                    && !member.field().versions().contains(version);
            boolean isTagged =
                    member.field().tagged().contains(version) || sent.kept().contains(member) || isMoved;
            if (member.isDefault() && !(isTagged && member.hasNanDefault())) {
                mayChangeBytes |= hasNotedNanDefault(member);
            } else if (struct.retired().stream().anyMatch(retired -> isSame(member, retired))) {
                mayChangeBytes = true;
                merges += notes.warnAbout(member.field()) ? 1 : 0;
            } else if (!isTagged || reader.hasEverDeclared(member.field().name())) {
                known.add(member);
            } else if (struct.keepsUnknownTags()) {
                kept.add(member);
            } else {
                mayChangeBytes = true;
            }
        }
        return new Members(known, kept);
    }

    /** Returns whether the default has a NaN, and a note has named the field or the one within it that brought it. */
    private boolean hasNotedNanDefault(Member member) {
        return member.hasNanDefault()
                && (notes.warnAbout(member.field())
                        || (member.defaultValue().orElseThrow() instanceof Members inner
                                && inner.known().stream().anyMatch(this::hasNotedNanDefault)));
    }

    private boolean isInNotedField() {
        return path.stream().anyMatch(notes::warnAbout);
    }

    private boolean hasMeaningNote() {
        return path.stream().anyMatch(notes::warnAboutMeaning) || isInNotedField();
    }

    private boolean isSame(Member member, Field field) {
        return notes.isSame(member.field().name(), field.name());
    }

    private boolean needsOtherVersion(Member member) {
        return member.field().versions().contains(version)
                ? member.isForbiddenNull(version)
                : member.field().tag() >= 0 && (!member.isDefault() || member.hasNanDefault());
    }

    private Member omitted(Field field) {
        Meanings meanings = reader.meanings();
        Member member = meanings.member(field, meanings.defaultOf(field).orElse(new Absent(Optional.empty())));
        mayChangeBytes |= hasNotedNanDefault(member);
        return member;
    }

    private static boolean isMapEntry(Members members) {
        return members.known().stream().anyMatch(member -> member.field().name().equals("key"));
    }

    /** Reads a map entry or into one. Its key and value have no names of their own. */
    private Meaning byPosition(Meaning sent, List<Field> fields) {
        if (!(sent instanceof Members entry) || entry.known().size() != 2 || fields.size() != 2) {
            return sent;
        }
        return new Members(
                List.of(
                        member(entry.known().get(0), fields.get(0)),
                        member(entry.known().get(1), fields.get(1))),
                List.of());
    }

    private Meaning choice(Choice sent, Union union) {
        for (Struct each : union.cases()) {
            if (notes.isSame(sent.name(), each.name().simpleName())) {
                return new Choice(each.name().simpleName(), read(sent.members(), each), true);
            }
        }
        return new Choice(sent.name(), sent.members(), !union.hasFallback() || reader.hasEverDeclared(sent.name()));
    }

    private Meaning collection(Elements sent, Container type) {
        int mergesBefore = merges;
        List<Meaning> elements = sent.elements().stream()
                .map(element -> read(element, type.element()))
                .toList();
        if (type.kind() != Kind.SET) {
            return new Elements(elements, sent.isOrdered());
        }
        boolean hasMerged = merges > mergesBefore;
        if (TypeRules.isKey(type.element())) {
            return new Elements(
                    hasMerged || elements.contains(Fallback.FALLBACK) ? Elements.distinct(elements) : elements, false);
        }
        mayFail |= hasMerged && Elements.hasDuplicates(elements);
        return new Elements(elements, false);
    }

    private Meaning map(Elements sent, MapType type) {
        int mergesBefore = merges;
        List<Meaning> entries = sent.elements().stream()
                .map(entry -> byPosition(entry, type.entryFields()))
                .toList();
        List<Meaning> keys = entries.stream()
                .flatMap(entry -> entry instanceof Members members
                        ? members.known().stream().limit(1)
                        : Stream.empty())
                .map(Member::value)
                .toList();
        boolean isNotedList = sent.isOrdered() && isInNotedField();
        mayChangeBytes |= isNotedList;
        mayFail |= (isNotedList || merges > mergesBefore) && Elements.hasDuplicates(keys);
        return new Elements(entries, false);
    }

    private Meaning constant(Leaf sent, EnumType type, boolean isOpen) {
        boolean isPlain = Leaves.isPlain(sent.type());
        if (!isPlain && !(sent.type() instanceof EnumType)) {
            return sent;
        }
        Optional<Leaf> known = isPlain
                ? Leaves.fromPlain(type, sent.value())
                : type.constants().stream()
                        .filter(name -> notes.isSame((String) sent.value(), name))
                        .findFirst()
                        .map(name -> new Leaf(type, name));
        if (known.isPresent()) {
            return known.orElseThrow();
        }
        if (isOpen) {
            return new UnknownCode(sent);
        }
        // The lock cannot know which plain values exist, but it must protect released readers from new constants.
        boolean isOnPurpose = sent.value().equals(DeclarationValues.UNKNOWN_NAME)
                || sent.value().equals((long) DeclarationValues.UNKNOWN_CODE);
        if (isPlain && !isOnPurpose && !hasMeaningNote()) {
            return sent;
        }
        merges += isPlain ? 1 : 0;
        mayFail |= isPlain && !type.hasFallback();
        return type.hasFallback() ? Fallback.FALLBACK : sent;
    }

    private Meaning scalar(Leaf sent, JavaType type) {
        boolean isNotedAdapter = sent.type() instanceof TimeAdapter from
                && type instanceof TimeAdapter to
                && notes.isSame(from.name().simpleName(), to.name().simpleName());
        if (!Leaves.isPlain(sent.type()) && !Leaves.isPlain(type) && !isNotedAdapter) {
            return new Leaf(type, sent.value());
        }
        boolean hasOtherUnit =
                Leaves.isPlain(sent.type()) != Leaves.isPlain(type) && !(sent.type() instanceof EnumType);
        if (hasOtherUnit && !hasMeaningNote()) {
            return new Leaf(type, List.of("a change of type without a note", sent));
        }
        mayFail |= type == Scalar.STRING
                && Leaves.plain(sent) instanceof ByteBuffer bytes
                && bytes.remaining() > Short.MAX_VALUE;
        Optional<Leaf> converted = Leaves.fromPlain(type, Leaves.plain(sent));
        if (converted.isEmpty() && type == Scalar.ERROR && isInNotedField()) {
            merges++;
            mayChangeBytes = true;
            return new Leaf(type, KafkaError.UNKNOWN_SERVER_ERROR);
        }
        mayFail |= converted.isEmpty();
        return converted.orElse(sent);
    }
}
