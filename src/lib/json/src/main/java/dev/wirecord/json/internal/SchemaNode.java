package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.wirecord.schema.Versions;
import dev.wirecord.schemafile.RangeText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A JSON value of a schema file with its position, which Jackson's trees do not keep. As in Kafka's generator, numbers
 * and booleans may be quoted, a blank attribute is absent, and the last of duplicate attributes counts.
 */
final class SchemaNode {

    private static final JsonFactory JSON =
            JsonFactory.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    // Enough for the largest number of fields, even if each has all attributes.
    private static final int MAX_VALUES = 20 * SchemaStructs.MAX_FIELDS;

    private final JsonToken token;
    private final int line;
    private final int column;
    private final String text;
    private final List<SchemaNode> elements;
    private final Map<String, SchemaNode> attributes;

    private SchemaNode(JsonParser parser) throws IOException {
        token = parser.currentToken();
        JsonLocation location = parser.currentTokenLocation();
        line = location.getLineNr();
        column = location.getColumnNr();
        text = parser.getText();
        elements = token == JsonToken.START_ARRAY ? new ArrayList<>() : List.of();
        attributes = token == JsonToken.START_OBJECT ? new LinkedHashMap<>() : Map.of();
        while (token == JsonToken.START_ARRAY && parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(new SchemaNode(parser));
        }
        while (token == JsonToken.START_OBJECT && parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            attributes.put(name, new SchemaNode(parser));
        }
    }

    static SchemaNode parse(String file) {
        try (JsonParser scan = JSON.createParser(file);
                JsonParser parser = JSON.createParser(file)) {
            checkSize(scan);
            return parse(parser);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read an in-memory string", e);
        }
    }

    /** Applies the limits before any node exists, because the nodes take many times the size of the file. */
    private static void checkSize(JsonParser parser) throws IOException {
        int fields = 0;
        int values = 0;
        try {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT && isField(parser) && ++fields > SchemaStructs.MAX_FIELDS) {
                    throw tooLarge(parser, SchemaStructs.MAX_FIELDS + " fields");
                }
                if ((token.isScalarValue() || token.isStructStart()) && ++values > MAX_VALUES) {
                    throw tooLarge(parser, MAX_VALUES + " JSON values");
                }
            }
        } catch (JsonProcessingException e) {
            // The parser that creates the nodes stops at the same token or before it, and reports the error.
        }
    }

    /** Returns whether the object that has just started is an element of a "fields" array. */
    private static boolean isField(JsonParser parser) {
        JsonStreamContext parent = parser.getParsingContext().getParent();
        return parent.inArray() && "fields".equals(parent.getParent().getCurrentName());
    }

    private static JsonTextException tooLarge(JsonParser parser, String limit) {
        JsonLocation location = parser.currentTokenLocation();
        return new JsonTextException(
                "the schema file has more than " + limit, location.getLineNr(), location.getColumnNr());
    }

    private static SchemaNode parse(JsonParser parser) throws IOException {
        try {
            if (parser.nextToken() == null) {
                throw new JsonTextException("expected a schema, but the file is empty", 1, 1);
            }
            SchemaNode root = new SchemaNode(parser);
            if (parser.nextToken() != null) {
                throw new SchemaNode(parser).error("unexpected content after the schema");
            }
            return root;
        } catch (JsonProcessingException e) {
            // An exceeded limit, such as the nesting depth, has no location of its own.
            throw JsonTextException.of(e, e.getLocation() == null ? parser.currentTokenLocation() : e.getLocation());
        }
    }

    JsonTextException error(String reason) {
        return new JsonTextException(reason, line, column);
    }

    /** Returns an error at an attribute, or at this object if the attribute is missing. */
    JsonTextException error(String attribute, String reason) {
        return attributes.getOrDefault(attribute, this).error(reason);
    }

    /** Rejects unknown attributes: ignoring a misspelled one could change the bytes. */
    void requireObject(String description, Set<String> known) {
        if (token != JsonToken.START_OBJECT) {
            throw error(description + " must be an object, but was " + describe());
        }
        for (String name : attributes.keySet()) {
            if (!known.contains(name)) {
                throw error(name, "unknown attribute \"" + name + "\" in " + description);
            }
        }
    }

    boolean has(String attribute) {
        return get(attribute).isPresent();
    }

    /** Returns an attribute verbatim, even if it is blank. */
    Optional<String> text(String attribute) {
        return get(attribute).map(value -> value.scalar(attribute));
    }

    Optional<String> word(String attribute) {
        return text(attribute).map(String::strip).filter(word -> !word.isEmpty());
    }

    String required(String attribute) {
        return word(attribute).orElseThrow(() -> missing(attribute));
    }

    JsonTextException missing(String attribute) {
        return error(attribute, "missing required attribute \"" + attribute + "\"");
    }

    Optional<Versions> versions(String attribute) {
        return convert(
                attribute,
                "a version range such as \"0+\", \"1-3\", \"2\" or \"none\"",
                range -> Versions.parse(RangeText.plain(range)));
    }

    Optional<Integer> number(String attribute, int max) {
        return convert(attribute, "an integer from 0 to " + max, digits -> {
            int number = Integer.parseInt(digits);
            if (number < 0 || number > max) {
                throw new IllegalArgumentException();
            }
            return number;
        });
    }

    boolean flag(String attribute) {
        return convert(attribute, "true or false", word -> switch (word) {
                    case "true", "True", "TRUE", "1" -> true;
                    case "false", "False", "FALSE", "0" -> false;
                    default -> throw new IllegalArgumentException();
                })
                .orElse(false);
    }

    /** Converts an attribute with a function that throws IllegalArgumentException for invalid input. */
    <T> Optional<T> convert(String attribute, String expected, Function<String, T> converter) {
        try {
            return word(attribute).map(converter);
        } catch (IllegalArgumentException e) {
            throw get(attribute).orElseThrow().mismatch(attribute, expected);
        }
    }

    List<SchemaNode> array(String attribute) {
        return get(attribute).map(value -> value.elements(attribute)).orElse(List.of());
    }

    List<String> texts(String attribute) {
        return get(attribute).stream()
                .flatMap(value -> value.token.isScalarValue() ? Stream.of(value) : value.elements(attribute).stream())
                .map(element -> element.scalar(attribute))
                .toList();
    }

    /** Returns the entries of an object with scalar values, in the order of the file. */
    Map<String, String> entries(String attribute) {
        Map<String, String> entries = new LinkedHashMap<>();
        get(attribute).ifPresent(object -> {
            if (object.token != JsonToken.START_OBJECT) {
                throw object.mismatch(attribute, "an object");
            }
            object.attributes.forEach((key, value) -> entries.put(key, value.scalar(key)));
        });
        return entries;
    }

    private List<SchemaNode> elements(String attribute) {
        return switch (token) {
            case START_ARRAY -> elements;
            // Kafka's generator accepts a single element without brackets.
            case START_OBJECT -> List.of(this);
            default -> throw mismatch(attribute, "an array");
        };
    }

    private Optional<SchemaNode> get(String attribute) {
        return Optional.ofNullable(attributes.get(attribute)).filter(value -> value.token != JsonToken.VALUE_NULL);
    }

    private String scalar(String attribute) {
        if (!token.isScalarValue()) {
            throw error("\"" + attribute + "\" must be a single value, but was " + describe());
        }
        return text;
    }

    private JsonTextException mismatch(String attribute, String expected) {
        return error("\"" + attribute + "\" must be " + expected + ", but was " + describe());
    }

    private String describe() {
        return switch (token) {
            case START_ARRAY -> "an array";
            case START_OBJECT -> "an object";
            case VALUE_STRING -> "\"" + text + "\"";
            default -> text;
        };
    }
}
