package dev.wirecord.kafka.handwritten;

import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The editable source of a record component. */
final class Component {

    private static final Pattern COMPONENT = Pattern.compile("(?:@KafkaField\\((.*?)\\) )?([\\w<>.]+) (\\w+)");
    private static final Pattern ATTRIBUTE = Pattern.compile("(\\w+) = ([^,]+)");

    final Map<String, String> attributes = new TreeMap<>();
    String type;
    String name;

    /** Whether only the name reveals the component's mistake, so that it must stay Kafka's. */
    boolean keepsName;

    Component(String type, String name) {
        this.type = type;
        this.name = name;
    }

    /** Parses components that are separated by commas. */
    static List<Component> parse(String text) {
        List<Component> components = new ArrayList<>();
        Matcher matcher = COMPONENT.matcher(text);
        while (matcher.find()) {
            Component component = new Component(matcher.group(2), matcher.group(3));
            if (matcher.group(1) != null) {
                ATTRIBUTE
                        .matcher(matcher.group(1))
                        .results()
                        .forEach(attribute -> component.attributes.put(attribute.group(1), attribute.group(2)));
            }
            components.add(component);
        }
        return components;
    }

    void setText(String attribute, Object value) {
        attributes.put(attribute, "\"" + value + "\"");
    }

    void remove(String... names) {
        List.of(names).forEach(attributes::remove);
    }

    /** Returns the tag, or -1. */
    int tag() {
        return Integer.parseInt(attributes.getOrDefault("tag", "-1"));
    }

    Versions versions() {
        return Versions.parse(attributes.getOrDefault("versions", "0+").replace("\"", ""));
    }

    @Override
    public String toString() {
        return attributes.entrySet().stream()
                .map(attribute -> attribute.getKey() + " = " + attribute.getValue())
                .collect(Collectors.joining(", ", "@KafkaField(", ") " + type + " " + name));
    }
}
