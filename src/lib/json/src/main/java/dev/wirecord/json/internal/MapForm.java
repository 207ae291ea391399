package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A map: a JSON object, or the array of entries that it is on the wire. */
final class MapForm extends Form {

    private final ArrayForm entries;
    private final StructForm entry;
    private final ScalarForm key;
    private final Form value;

    /** Matches the {@code toString()} of the key's wrappers, which Jackson writes as the key; null without wrappers. */
    private final @Nullable Pattern wrappedKey;

    MapForm(ArrayForm entries, StructForm entry, ScalarForm key, List<String> keyWrappers, Form value) {
        String start = keyWrappers.stream()
                .map(component -> "\\p{javaJavaIdentifierPart}++\\[" + Pattern.quote(component) + "=")
                .collect(Collectors.joining());
        this.wrappedKey = keyWrappers.isEmpty()
                ? null
                : Pattern.compile(start + "(.*)" + "]".repeat(keyWrappers.size()), Pattern.DOTALL);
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
            boolean isKeyValid = false;
            try {
                if (!key.encodeKey(unwrap(name), json)) {
                    throw Mismatch.of("the key " + JsonWords.quote(name), key.expected());
                }
                isKeyValid = true;
                json.parser.nextToken();
                value.encode(json);
            } catch (Mismatch e) {
                // An invalid URI can contain a password or a token, so the path has the index of its entry.
                throw e.in("[" + (!isKeyValid && key instanceof UriForm ? count : JsonWords.quote(name)) + "]");
            }
            entry.putEmptyTags(json.out);
            if (ends != null) {
                ends.add(json.out.size());
            }
        }
        entries.end(json, prefix, count, ends);
        return true;
    }

    private String unwrap(String name) {
        Matcher wrapped = wrappedKey != null && name.endsWith("]") ? wrappedKey.matcher(name) : null;
        return wrapped != null && wrapped.matches() ? wrapped.group(1) : name;
    }

    @Override
    void decode(Decoding bytes) {
        int offset = bytes.in.offset();
        int start = bytes.out.length;
        if (!bytes.isReadable || !decodeObject(bytes)) {
            bytes.in.moveTo(offset);
            bytes.out.length = start;
            entries.decode(bytes);
        }
    }

    /** Returns false if an object cannot hold the entries, because of duplicate or misleading keys, or tagged fields. */
    private boolean decodeObject(Decoding bytes) {
        JsonBuffer out = bytes.out;
        int start = out.length;
        // The start and the end of each key in the text.
        int[] keys = new int[2 * entries.readLength(bytes.in)];
        for (int i = 0; i < keys.length; i += 2) {
            int name = out.append(',').length;
            key.decode(bytes);
            if (out.chars[name] != '"') {
                out.append('"').insert(name, "\"");
            }
            keys[i] = name + 1;
            keys[i + 1] = out.length - 1;
            if (looksWrapped(out, keys[i], keys[i + 1])) {
                return false;
            }
            out.append(':');
            value.decode(bytes);
            if (!entry.readEmptyTags(bytes.in)) {
                return false;
            }
        }
        bytes.closeObject(start);
        return isAscending(out.chars, keys) || isDistinct(out, keys);
    }

    private boolean looksWrapped(JsonBuffer text, int from, int to) {
        return wrappedKey != null
                && text.chars[to - 1] == ']'
                && wrappedKey.matcher(text.substring(from, to)).matches();
    }

    // Codecs sort the keys, so most strings need no hashing.
    private static boolean isAscending(char[] text, int[] keys) {
        for (int i = 2; i < keys.length; i += 2) {
            if (Arrays.compare(text, keys[i - 2], keys[i - 1], text, keys[i], keys[i + 1]) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isDistinct(JsonBuffer text, int[] keys) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < keys.length; i += 2) {
            if (!names.add(text.substring(keys[i], keys[i + 1]))) {
                return false;
            }
        }
        return true;
    }

    @Override
    Object read(Decoding bytes) {
        return entries.read(bytes);
    }

    @Override
    String expected() {
        return "an object, or " + entries.expected();
    }
}
