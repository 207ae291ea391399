package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A map: a JSON object, or the array of entries that it is on the wire. */
final class MapForm extends Form {

    private final ArrayForm entries;
    private final StructForm entry;
    private final ScalarForm key;
    private final Form value;

    MapForm(ArrayForm entries, StructForm entry, ScalarForm key, Form value) {
        this.entries = entries;
        this.entry = entry;
        this.key = key;
        this.value = value;
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (!json.is(JsonToken.START_OBJECT)) {
            return entries.tryEncode(json);
        }
        int prefix = entries.begin(json);
        List<Integer> ends = entries.endsToSort(json);
        int count = 0;
        for (String name; (name = json.parser.nextFieldName()) != null; count++) {
            try {
                if (!key.encodeKey(name, json)) {
                    throw Mismatch.of("the key " + JsonWords.quote(name), key.expected());
                }
                json.parser.nextToken();
                value.encode(json);
            } catch (Mismatch e) {
                throw e.in("[" + JsonWords.quote(name) + "]");
            }
            entry.putEmptyTags(json.out);
            if (ends != null) {
                ends.add(json.out.size());
            }
        }
        entries.end(json, prefix, count, ends);
        return true;
    }

    @Override
    void decode(Decoding bytes) {
        int offset = bytes.in.offset();
        int start = bytes.out.length();
        if (!bytes.isReadable || !decodeObject(bytes)) {
            bytes.in.moveTo(offset);
            bytes.out.setLength(start);
            entries.decode(bytes);
        }
    }

    /** Returns false if an object cannot hold the entries, because of duplicate keys or tagged fields. */
    private boolean decodeObject(Decoding bytes) {
        StringBuilder out = bytes.out;
        int start = out.length();
        int count = entries.readLength(bytes.in);
        Set<String> names = new HashSet<>();
        for (int i = 0; i < count; i++) {
            int name = out.append(',').length();
            key.decode(bytes);
            if (out.charAt(name) != '"') {
                out.insert(name, '"').append('"');
            }
            if (count > 1 && !names.add(out.substring(name))) {
                return false;
            }
            out.append(':');
            value.decode(bytes);
            if (!entry.readEmptyTags(bytes.in)) {
                return false;
            }
        }
        bytes.closeObject(start);
        return true;
    }

    @Override
    String expected() {
        return "an object, or " + entries.expected();
    }
}
