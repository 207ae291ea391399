package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Edits strings in the body of an event, and pastes the first advice of each lock error into the result. */
final class AppliedAdvice {

    private static final Pattern COMPONENT = Pattern.compile(
            "`(@KafkaRetired record Retired\\()?@KafkaField\\((.*?)\\) String (\\w+)(?:\\) \\{})?`( to the @KafkaRetired)?");
    private static final Pattern ATTRIBUTE = Pattern.compile("(\\w+) = \"?([^\",]*)");

    private AppliedAdvice() {}

    /** Adds an untagged string at a random position. */
    static Declaration insert(Declaration event, String name, Random random) {
        List<Field> fields = new ArrayList<>(event.body().fields());
        fields.add(random.nextInt(fields.size() + 1), string(name));
        return event.with(event.body().withFields(fields));
    }

    /** Adds a string with the next tag. */
    static Declaration addTag(Declaration event, String name) {
        int tag = (int) event.body().allFields().stream()
                .filter(field -> field.tag() >= 0)
                .count();
        return event.with(event.body().withFields(append(event.body().fields(), withTag(string(name), tag))));
    }

    private static Declaration remove(Declaration event, String name) {
        return event.with(event.body()
                .withFields(event.body().fields().stream()
                        .filter(field -> !field.component().equals(name))
                        .toList()));
    }

    /**
     * Returns the event with the component of each error's advice.
     *
     * @throws AssertionError if an error has none
     */
    static Declaration apply(Declaration event, List<String> errors) {
        Declaration edited = event;
        for (String error : errors) {
            Matcher advice = COMPONENT.matcher(error);
            if (!advice.find()) {
                throw new AssertionError("no advice to paste in: " + error);
            }
            Field field = parse(advice.group(3), advice.group(2));
            Struct body = remove(edited, field.component()).body();
            boolean isRetired = advice.group(1) != null || advice.group(4) != null;
            edited = edited.with(
                    isRetired
                            ? body.withRetired(append(body.retired(), field))
                            : body.withFields(append(body.fields(), field)));
        }
        return edited;
    }

    private static Field parse(String name, String attributes) {
        Field field = string(name);
        for (Matcher attribute = ATTRIBUTE.matcher(attributes); attribute.find(); ) {
            String value = attribute.group(2);
            field = switch (attribute.group(1)) {
                case "after" -> field.with(copy -> copy.after = Optional.of(value));
                case "tag" -> withTag(field, Integer.parseInt(value));
                default -> throw new AssertionError("unexpected attribute in: " + attributes);
            };
        }
        return field;
    }

    private static Field string(String name) {
        return Field.of(name, Scalar.STRING).with(copy -> {
            copy.nullable = Versions.ALL;
            copy.defaultValue = Optional.of(Field.Default.NULL);
        });
    }

    private static Field withTag(Field field, int tag) {
        return field.with(copy -> {
            copy.tag = tag;
            copy.tagged = Versions.ALL;
        });
    }

    private static List<Field> append(List<Field> fields, Field field) {
        return Stream.concat(fields.stream(), Stream.of(field)).toList();
    }
}
