package dev.wirecord.explorer.schemas;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages that {@link WrittenSchemas} has written. The fields of each are read when somebody asks for them. */
public final class ReadSchemas implements CodecProvider {

    private final List<SchemaCodec> messages = new ArrayList<>();

    /** Finds the messages in the text. */
    public ReadSchemas(String text) {
        for (int start = 0; start < text.length(); ) {
            int end = start;
            do {
                end = text.indexOf('\n', end) + 1;
            } while (end < text.length() && text.charAt(end) == ' ');
            messages.add(new SchemaCodec(text.substring(start, end)));
            start = end;
        }
    }

    @Override
    public List<CodecEntry> entries() {
        return messages.stream().map(SchemaCodec::entry).toList();
    }

    @Override
    public @Nullable MessageCodec<?> codec(int index) {
        SchemaCodec message = messages.get(index);
        return message.versions().isNone() ? null : message;
    }

    @Override
    public String about(int index) {
        return messages.get(index).about();
    }
}
