package dev.wirecord.properties;

import dev.wirecord.properties.Meaning.Choice;
import dev.wirecord.properties.Meaning.Elements;
import dev.wirecord.properties.Meaning.Fallback;
import dev.wirecord.properties.Meaning.Leaf;
import dev.wirecord.properties.Meaning.Member;
import dev.wirecord.properties.Meaning.Members;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Optional;

/** Predicts what one version carries of a value, and whether the manual allows the write to fail. */
final class ExpectedWrite {

    private final int version;
    private final boolean isFlexible;
    private final Meaning written;
    private boolean mayFail;
    private boolean leavesDefaultStruct;

    ExpectedWrite(Meaning value, Declaration writer, int version) {
        this.version = version;
        this.isFlexible = writer.flexible().contains(version);
        this.written = write(value);
    }

    /** Returns the value without the ignorable fields that the version lacks. */
    Meaning meaning() {
        return written;
    }

    boolean mayFail() {
        return mayFail;
    }

    /** Returns whether dropping ignorable values leaves a tagged or versioned struct at its default. The next rewrite may then omit its tag or choose a lower version, as the manual says. */
    boolean leavesDefaultStruct() {
        return leavesDefaultStruct;
    }

    private Meaning write(Meaning value) {
        if (value instanceof Members members) {
            mayFail |= !isFlexible && !members.kept().isEmpty();
            return new Members(members.known().stream().map(this::write).toList(), members.kept());
        }
        if (value instanceof Choice choice && choice.isKnown()) {
            return new Choice(choice.name(), write(choice.members()), true);
        }
        if (value instanceof Elements collection) {
            List<Meaning> elements =
                    collection.elements().stream().map(this::write).toList();
            mayFail |= !collection.isOrdered() && Elements.hasDuplicates(elements);
            return new Elements(elements, collection.isOrdered());
        }
        mayFail |= value == Fallback.FALLBACK;
        return value;
    }

    private Member write(Member member) {
        Field field = member.field();
        if (field.versions().contains(version)) {
            mayFail |= member.isForbiddenNull(version);
            // An unknown error code reads as UNKNOWN_SERVER_ERROR, which may be the value that is reserved for absent.
            mayFail |= member.value() instanceof Leaf leaf
                    && leaf.type() == Scalar.ERROR
                    && Leaves.reserved(field).map(Leaf::value).equals(Optional.of(Leaves.plain(leaf)));
            Member result = member.with(write(member.value()));
            boolean canBeOmitted =
                    field.tagged().contains(version) || !field.versions().equals(Versions.ALL);
            leavesDefaultStruct |= canBeOmitted && result.isDefault() && !member.isDefault();
            return result;
        }
        if (field.ignorable()) {
            return member.with(member.defaultValue().orElseThrow());
        }
        mayFail |= !member.isDefault();
        return member;
    }
}
