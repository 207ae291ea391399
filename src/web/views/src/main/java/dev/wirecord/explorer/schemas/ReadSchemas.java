package dev.wirecord.explorer.schemas;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explorer.schemas.codec.SchemaCodec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the output of {@link WrittenSchemas}. The fields of each message are parsed lazily. */
public final class ReadSchemas implements CodecProvider {

    private final List<SchemaParser> messages = new ArrayList<>();
    private final List<SchemaCodec> codecs = new ArrayList<>();

    /** Finds the messages in the text. */
    public ReadSchemas(String text) {
        for (int start = 0; start < text.length(); ) {
            int end = start;
            do {
                end = text.indexOf('\n', end) + 1;
            } while (end < text.length() && text.charAt(end) == ' ');
            SchemaParser message = new SchemaParser(text.substring(start, end));
            messages.add(message);
            codecs.add(new SchemaCodec(message.entry(), message::schema));
            start = end;
        }
    }

    @Override
    public List<CodecEntry> entries() {
        return messages.stream().map(SchemaParser::entry).toList();
    }

    @Override
    public @Nullable MessageCodec<?> codec(int index) {
        SchemaCodec message = codecs.get(index);
        return message.versions().isNone() ? null : message;
    }

    @Override
    public String about(int index) {
        return messages.get(index).about();
    }
}
