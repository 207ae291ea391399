package dev.wirecord.rejection;

import dev.wirecord.io.ByteWriter;
import dev.wirecord.plan.FieldPlan;
import java.util.List;

/** One struct of an error response, compiled so that it is written straight from the request's bytes. Thread-safe. */
public final class ErrorTemplate {

    /** Writes one field, or the tag section. */
    @FunctionalInterface
    interface Part {

        /** Writes the value for the request part that starts at a position. */
        void write(ErrorWriter writer, int position, ByteWriter out);

        static Part constant(byte[] bytes) {
            return (writer, position, out) -> {
                writer.spend(bytes.length);
                out.writeRaw(bytes);
            };
        }
    }

    /** The positional fields in wire order, and then the tag section. */
    private final Part[] parts;

    ErrorTemplate(List<Part> parts) {
        this.parts = parts.toArray(new Part[0]);
    }

    void write(ErrorWriter writer, int position, ByteWriter out) {
        for (Part part : parts) {
            part.write(writer, position, out);
        }
    }

    /** Writes only one positional field of the struct. */
    public void writeField(FieldPlan field, ErrorWriter writer, int position, ByteWriter out) {
        parts[field.index()].write(writer, position, out);
    }
}
