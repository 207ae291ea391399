package dev.wirecord.processor.schemas;

import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.schemafile.RangeText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the attributes of one JSON object of a schema. What is read has the line that it stands on. An attribute that is
 * null counts as absent, as in Kafka.
 */
final class SchemaObject {

    private final JsonValue json;
    private final SchemaPlace place;
    private final Diagnostics diagnostics;

    /** Begins to read an object, which is at the place. */
    SchemaObject(JsonValue json, SchemaPlace place, Diagnostics diagnostics) {
        this.json = json;
        this.place = place;
        this.diagnostics = diagnostics;
    }

    /** The line that the object begins on. */
    SourceAnchor anchor() {
        return place.line(json.line());
    }

    /** The line of an attribute; that of the object where there is no such attribute. */
    SourceAnchor anchor(String name) {
        return place.line(has(name) ? json.members().get(name).line() : json.line());
    }

    /** Reports every attribute that is not among the known ones: it may mean anything, and would be lost. */
    void requireKnown(Set<String> known) {
        json.members().forEach((name, value) -> {
            if (!known.contains(name)) {
                diagnostics.report(place.line(value.line()), Problem.SCHEMA_ATTRIBUTE, name);
            }
        });
    }

    /** The texts of all attributes of that name, here and in the objects below. */
    Set<String> everywhere(String name) {
        return json.texts(name).collect(Collectors.toSet());
    }

    boolean has(String name) {
        JsonValue value = json.members().get(name);
        return value != null && !value.isNull();
    }

    /** A text; numbers and flags are taken as they were written. */
    Located<String> text(String name, String absent) {
        if (!has(name)) {
            return absent(absent);
        }
        JsonValue value = json.members().get(name);
        return value.isScalar() ? written(name, value.text()) : misfit(name, "a text", absent);
    }

    /** A text that must be there and not be blank; its absence is reported and gives an empty one. */
    Located<String> required(String name) {
        return required(name, "it");
    }

    /**
     * A text that must be there and not be blank; its absence is reported and gives an empty one.
     *
     * @param remedy what to write where it is missing
     */
    Located<String> required(String name, String remedy) {
        Located<String> text = text(name, "");
        boolean isMisfit = has(name) && !text.written();
        if (!text.value().isBlank() || isMisfit) {
            return text;
        }
        diagnostics.report(text.anchor(), Problem.SCHEMA_ATTRIBUTE_MISSING, name, remedy);
        return absent("");
    }

    /** Versions, absent also where they are blank: Kafka's schemas may spell none so. Spaces around them do not count. */
    Located<String> versions(String name, String absent) {
        Located<String> text = text(name, absent);
        return text.written() && !text.value().isBlank()
                ? new Located<>(text.value().strip(), text.anchor(), true)
                : absent(absent);
    }

    /** Versions that must be there; their absence is reported and gives an empty text. */
    Located<String> requiredVersions(String name) {
        required(name);
        return ranges(name, "");
    }

    /** Versions in the one spelling that we have: Kafka reads signs and zeros before a number, too. */
    Located<String> ranges(String name, String absent) {
        Located<String> text = versions(name, absent);
        return text.written() ? new Located<>(RangeText.plain(text.value()), text.anchor(), true) : text;
    }

    /** A number from 0 on, which may be written as a text; a blank text is none. What is after a decimal point is dropped. */
    Located<Integer> number(String name, int highest, int absent) {
        if (!has(name) || json.members().get(name).text().isBlank()) {
            return absent(absent);
        }
        try {
            BigDecimal written = new BigDecimal(json.members().get(name).text().strip());
            // Kafka's generator reads 0.7 as 0, and "0.7" in quotes not at all.
            int number = (json.members().get(name).isText() ? written : written.setScale(0, RoundingMode.DOWN))
                    .intValueExact();
            return number <= highest ? written(name, number) : misfit(name, "a number up to " + highest, highest);
        } catch (NumberFormatException e) {
            return misfit(name, "a number", absent);
        } catch (ArithmeticException e) {
            return misfit(name, "a whole number up to " + highest, absent);
        }
    }

    /** A flag, which may be written as a text or a number; false where it is absent or blank. */
    Located<Boolean> flag(String name) {
        if (!has(name)) {
            return absent(false);
        }
        return switch (json.members().get(name).text().strip()) {
            case "true", "True", "TRUE", "1" -> written(name, true);
            case "false", "False", "FALSE", "0", "" -> written(name, false);
            default -> misfit(name, "true or false", false);
        };
    }

    /** Texts in brackets. */
    Located<List<String>> texts(String name) {
        List<String> texts = new ArrayList<>();
        array(name).forEach(each -> texts.add(each.text()));
        return has(name) ? written(name, texts) : absent(texts);
    }

    /** Returns the entries of an object as texts, in the order of the file. */
    Located<Map<String, String>> entries(String name) {
        Map<String, String> entries = new LinkedHashMap<>();
        if (!has(name)) {
            return absent(entries);
        }
        JsonValue object = json.members().get(name);
        object.members().forEach((key, value) -> entries.put(key, value.text()));
        return object.isObject() ? written(name, entries) : misfit(name, "an object in braces", entries);
    }

    /** The objects in brackets, each of which describes what the path and its name say. */
    List<SchemaObject> objects(String name, String path) {
        List<SchemaObject> objects = new ArrayList<>();
        for (JsonValue each : array(name)) {
            if (!each.isObject()) {
                diagnostics.report(
                        place.line(each.line()), Problem.SCHEMA_VALUE, each.text(), name, "objects in braces");
                continue;
            }
            JsonValue own = each.members().get("name");
            String subject = path + (own == null || own.text().isBlank() ? "?" : own.text());
            objects.add(new SchemaObject(each, place.of(subject), diagnostics));
        }
        return objects;
    }

    /** Whether there is something in brackets. */
    boolean hasElements(String name) {
        return has(name) && !array(name).isEmpty();
    }

    /** What is in brackets, which a single element need not have. */
    private List<JsonValue> array(String name) {
        if (!has(name)) {
            return List.of();
        }
        JsonValue value = json.members().get(name);
        return value.isArray() ? value.elements() : List.of(value);
    }

    /** Something that stands for what was written here. */
    <T> Located<T> located(T value) {
        return new Located<>(value, anchor(), true);
    }

    private <T> Located<T> written(String name, T value) {
        return new Located<>(value, anchor(name), true);
    }

    private <T> Located<T> absent(T value) {
        return new Located<>(value, anchor(), false);
    }

    /** Reports a value that is of another kind, and counts as absent. */
    private <T> Located<T> misfit(String name, String kind, T absent) {
        diagnostics.report(
                anchor(name), Problem.SCHEMA_VALUE, json.members().get(name).text(), name, kind);
        return absent(absent);
    }
}
