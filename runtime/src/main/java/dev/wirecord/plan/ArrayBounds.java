package dev.wirecord.plan;

import org.jspecify.annotations.Nullable;

/** The byte ranges of the elements of one array in a frame. */
public final class ArrayBounds {

    private final @Nullable StructPlan element;
    private final int[] starts;

    private ArrayBounds(@Nullable StructPlan element, int[] starts) {
        this.element = element;
        this.starts = starts;
    }

    /**
     * Locates an array in a frame that has been walked without errors.
     *
     * @return null unless the struct has such an array with at least one element
     */
    public static @Nullable ArrayBounds find(FrameCursor frame, int structStart, StructPlan struct, String name) {
        FieldPlan field = struct.field(name);
        FrameCursor in = struct.find(frame, structStart, field);
        int count = field == null || in == null || !field.isArray ? 0 : field.readCount(in);
        if (field == null || in == null || count <= 0) {
            return null;
        }
        int[] starts = new int[count + 1];
        for (int i = 0; i < count; i++) {
            starts[i] = in.position();
            if (field.struct != null) {
                field.struct.whole.skip(in);
            } else {
                in.skip(field.valueSize >= 0 ? field.valueSize : field.readLength(in));
            }
        }
        starts[count] = in.position();
        return new ArrayBounds(field.struct, starts);
    }

    /** Returns the plan of the elements, or null if they are not structs. */
    public @Nullable StructPlan element() {
        return element;
    }

    public int count() {
        return starts.length - 1;
    }

    /** Returns the position of an element's first byte; for {@link #count()}, the position after the array. */
    public int start(int index) {
        return starts[index];
    }
}
