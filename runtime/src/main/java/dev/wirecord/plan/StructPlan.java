package dev.wirecord.plan;

import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The layout of one struct in one version. Adjacent fixed-size fields are skipped in one step. */
public final class StructPlan {

    final FieldPlan[] positional;
    final List<FieldPlan> tagged = new ArrayList<>();
    final boolean hasTagSection;

    private final StructSchema schema;

    /** For each field index, the total size of the fixed-size fields before it. */
    private final int[] fixedBefore;

    /** For each field index, the first index from there on whose field varies in size. */
    private final int[] nextVariable;

    StructPlan(MessageSchema message, int version, StructSchema schema, String path) {
        Versions flexible = schema.flexible(message.flexible());
        List<FieldPlan> fields = new ArrayList<>();
        for (FieldSchema field : schema.fields()) {
            if (field.isPositional(version)) {
                boolean isCompact = field.isCompact(version, flexible);
                fields.add(new FieldPlan(message, version, field, fields.size(), isCompact, path));
            } else if (field.isTagged(version)) {
                tagged.add(new FieldPlan(message, version, field, FieldPlan.TAGGED, true, path));
            }
        }
        this.schema = schema;
        this.hasTagSection = flexible.contains(version);
        this.positional = fields.toArray(new FieldPlan[0]);
        int count = positional.length;
        this.fixedBefore = new int[count + 1];
        this.nextVariable = new int[count + 1];
        for (int i = 0; i < count; i++) {
            fixedBefore[i + 1] = fixedBefore[i] + (isFixedSize(i) ? positional[i].valueSize : 0);
        }
        nextVariable[count] = count;
        for (int i = count - 1; i >= 0; i--) {
            nextVariable[i] = isFixedSize(i) ? nextVariable[i + 1] : i;
        }
    }

    private boolean isFixedSize(int index) {
        return !positional[index].isArray && positional[index].valueSize >= 0;
    }

    public StructSchema schema() {
        return schema;
    }

    /** Returns the fields of this version in wire order. */
    public List<FieldPlan> fields() {
        List<FieldPlan> all = new ArrayList<>(List.of(positional));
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
    public @Nullable FrameInput find(FrameInput frame, int start, @Nullable FieldPlan field) {
        if (field == null) {
            return null;
        }
        FrameInput in = frame.at(start);
        if (field.index != FieldPlan.TAGGED) {
            skipFields(in, 0, field.index);
            return in;
        }
        skipFields(in, 0, positional.length);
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

    void skip(FrameInput in) {
        skipFields(in, 0, positional.length);
        if (hasTagSection) {
            int count = in.readVarint();
            if (count != 0) {
                skipTaggedFields(in, count);
            }
        }
    }

    /** Skips the positional fields from index {@code from} up to, but excluding, {@code to}. */
    void skipFields(FrameInput in, int from, int to) {
        int next = from;
        while (next < to) {
            int variable = Math.min(nextVariable[next], to);
            in.skip(fixedBefore[variable] - fixedBefore[next]);
            if (variable < to) {
                positional[variable].skip(in);
            }
            next = variable + 1;
        }
    }

    private void skipTaggedFields(FrameInput in, int count) {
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
    static int readTag(FrameInput in, int previous) {
        int tag = in.readVarint();
        if (tag <= previous) {
            throw in.malformed("tags must be in ascending order, but " + tag + " follows " + previous);
        }
        return tag;
    }

    /** Rejects a tag size that is too large. Kafka ignores the size of a known tag and would parse the excess. */
    static void requireEndOfTag(FrameInput in, FieldPlan field) {
        if (in.remaining() != 0) {
            throw in.malformed("tagged field " + field.path() + " is shorter than its declared size");
        }
    }

    /** Returns the field with a tag, or null if the tag is unknown. */
    @Nullable FieldPlan taggedField(FrameInput in, int tag) {
        for (int i = 0; i < tagged.size(); i++) {
            if (tagged.get(i).schema.tag() == tag) {
                return tagged.get(i);
            }
        }
        for (FieldSchema field : schema.fields()) {
            if (field.tag() == tag) {
                throw in.malformed("tag " + tag + " (" + field.name() + ") is not valid in this version");
            }
        }
        return null;
    }
}
