package dev.wirecord.explorer.values;

import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explorer.text.VisibleText;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.schema.MessageSchema;
import java.io.PrintWriter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prints record values as JSON lines, and reports those that cannot be decoded. */
public final class ValuePrinter implements Consumer<byte @Nullable []> {

    private final SchemaJson json;
    private final SchemaJson readable;
    private final PrintWriter out;
    private final PrintWriter err;
    private boolean mayDropSilently;
    private boolean hasFailed;
    private long count;

    public ValuePrinter(MessageSchema schema, boolean isReadable, boolean hasNames, PrintWriter out, PrintWriter err) {
        SchemaJson wire = SchemaJson.of(schema);
        this.readable = wire.withReadableValues();
        this.json = isReadable ? readable : hasNames ? wire.withEnumNames() : wire;
        this.mayDropSilently = !isReadable;
        this.out = out;
        this.err = err;
    }

    @Override
    public void accept(byte @Nullable [] value) {
        count++;
        try {
            out.println(value == null ? "null" : VisibleText.ofJson(json.toJson(value)));
            if (mayDropSilently && value != null && readable.toJson(value).contains("\"_unknownTaggedFields\":")) {
                mayDropSilently = false;
                err.println(
                        "not in the JSON: unknown tagged fields, first in value " + count + "; --readable keeps them");
            }
        } catch (KafkaCodecException e) {
            hasFailed = true;
            err.println("wirecord: value " + count + ": " + VisibleText.of(String.valueOf(e.getMessage())));
        }
    }

    /** Returns whether any value could not be decoded. */
    public boolean hasFailed() {
        return hasFailed;
    }
}
