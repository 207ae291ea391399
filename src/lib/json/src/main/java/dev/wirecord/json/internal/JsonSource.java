package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Supplier;

/** A JSON document as text or as a tree. It can be read several times. */
public final class JsonSource {

    private final Supplier<JsonParser> parser;
    private final Supplier<JsonNode> tree;

    /** An estimate of the encoded size. */
    final int sizeHint;

    private JsonSource(Supplier<JsonParser> parser, Supplier<JsonNode> tree, int sizeHint) {
        this.sizeHint = sizeHint;
        this.parser = parser;
        this.tree = tree;
    }

    public static JsonSource of(String text) {
        return new JsonSource(() -> JsonTexts.tokens(text), () -> JsonTexts.parse(text), text.length());
    }

    public static JsonSource of(JsonNode tree) {
        return new JsonSource(tree::traverse, () -> tree, 256);
    }

    JsonParser parser() {
        return parser.get();
    }

    /**
     * Returns the document as a tree, to explain an error.
     *
     * @throws JsonTextException if the text has a syntax error or a duplicate key
     */
    JsonNode tree() {
        return tree.get();
    }
}
