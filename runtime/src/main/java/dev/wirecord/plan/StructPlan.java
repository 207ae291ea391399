package dev.wirecord.plan;

import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The layout of one struct in one version. */
public final class StructPlan {

    final List<FieldPlan> positional = new ArrayList<>();
    final List<FieldPlan> tagged = new ArrayList<>();
    final boolean hasTagSection;
    final FieldRun whole;

    private final StructSchema schema;

    /** For each field index, the run from the start of the struct to that field; the last one ends at the tag section. */
    private final FieldRun[] before;

    StructPlan(MessageSchema message, int version, StructSchema schema, String path) {
        Versions flexible = schema.flexible(message.flexible());
        for (FieldSchema field : schema.fields()) {
            if (field.isPositional(version)) {
                boolean isCompact = field.isCompact(version, flexible);
                positional.add(new FieldPlan(message, version, field, positional.size(), isCompact, path));
            } else if (field.isTagged(version)) {
                tagged.add(new FieldPlan(message, version, field, FieldPlan.TAGGED, true, path));
            }
        }
        this.schema = schema;
        this.hasTagSection = flexible.contains(version);
        this.whole = new FieldRun(this, 0, positional.size(), hasTagSection);
        this.before = new FieldRun[positional.size() + 1];
        for (int i = 0; i < before.length; i++) {
            before[i] = new FieldRun(this, 0, i, false);
        }
    }

    public StructSchema schema() {
        return schema;
    }

    public boolean hasTagSection() {
        return hasTagSection;
    }

    /** Skips the whole struct, and checks that it is well-formed. */
    public void skip(FrameCursor in) {
        whole.skip(in);
    }

    /** Returns whether the struct takes no bytes in this version. */
    boolean isEmpty() {
        return !hasTagSection
                && positional.stream()
                        .allMatch(field ->
                                !field.isArray && !field.isNullable && field.struct != null && field.struct.isEmpty());
    }

    /** Returns the fields of this version in wire order. */
    public List<FieldPlan> fields() {
        List<FieldPlan> all = new ArrayList<>(positional);
        all.addAll(tagged);
        return all;
    }

    /** Returns the field with a name, or null if this version lacks it. */
    public @Nullable FieldPlan field(String name) {
        return fields().stream()
                .filter(field -> field.schema.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns a new cursor at one of this struct's fields.
     *
     * @param start the position of the struct's first byte
     * @return null if the field is null, or is tagged and absent
     */
    public @Nullable FrameCursor find(FrameCursor frame, int start, @Nullable FieldPlan field) {
        if (field == null) {
            return null;
        }
        FrameCursor in = frame.at(start);
        if (field.index != FieldPlan.TAGGED) {
            before[field.index].skip(in);
            return in;
        }
        before[positional.size()].skip(in);
        for (int count = in.readVarint(), tag = -1; count > 0; count--) {
            tag = readTag(in, tag);
            int outer = in.narrow(in.readVarint());
            if (tag == field.schema.tag()) {
                return in;
            }
            in.widen(outer);
        }
        return null;
    }

    void skipTagSection(FrameCursor in) {
        int count = in.readVarint();
        for (int i = 0, tag = -1; i < count; i++) {
            tag = readTag(in, tag);
            int outer = in.narrow(in.readVarint());
            FieldPlan field = taggedField(in, tag);
            if (field != null) {
                field.skip(in);
                requireEndOfTag(in, field);
            }
            in.widen(outer);
        }
    }

    /** Reads a tag. Kafka accepts duplicates and lets the last one win, which could hide a value from a filter. */
    static int readTag(FrameCursor in, int previous) {
        int tag = in.readVarint();
        if (tag <= previous) {
            throw in.malformed("tags must be in ascending order, but " + tag + " follows " + previous);
        }
        return tag;
    }

    /** Rejects a tag size that is too large. Kafka ignores the size of a known tag and would parse the excess. */
    static void requireEndOfTag(FrameCursor in, FieldPlan field) {
        if (in.remaining() != 0) {
            throw in.malformed("tagged field " + field.path() + " is shorter than its declared size");
        }
    }

    /** Returns the field with a tag, or null if the tag is unknown. */
    @Nullable FieldPlan taggedField(FrameCursor in, int tag) {
        for (int i = 0; i < tagged.size(); i++) {
            if (tagged.get(i).schema.tag() == tag) {
                return tagged.get(i);
            }
        }
        for (int i = 0; i < schema.fields().size(); i++) {
            FieldSchema field = schema.fields().get(i);
            if (field.tag() == tag) {
                throw in.malformed("tag " + tag + " (" + field.name() + ") is not valid in this version");
            }
        }
        return null;
    }
}
