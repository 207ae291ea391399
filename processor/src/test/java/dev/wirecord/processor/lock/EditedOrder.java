package dev.wirecord.processor.lock;

import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;

/** The record {@code shop.Order} as a user has it in the editor, into which the user pastes advice. */
final class EditedOrder {

    /** The kinds of message, which get different advice. */
    enum Kind {
        BY_POSITION("@KafkaEvent(byName = false, dropsUnknownFields = true, versions = '%s')"),
        BY_NAME("@KafkaEvent(byName = true, dropsUnknownFields = true, versions = '%s')"),
        DATA(
                "@KafkaMessage(type = MessageType.DATA, flexible = '0+', adapters = MillisInstant.class, versions = '%s')"),
        CLASSIC("@KafkaMessage(type = MessageType.DATA, adapters = MillisInstant.class, versions = '%s')"),
        REQUEST(
                "@KafkaMessage(type = MessageType.REQUEST, apiKey = 1100, name = 'OrderRequest', flexible = '0+', adapters = {MillisInstant.class, MillisDuration.class}, versions = '%s')"),
        RESPONSE(
                "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 7, flexible = '2+', adapters = MillisDuration.class, versions = '%s')");

        private final String annotation;

        Kind(String annotation) {
            this.annotation = annotation;
        }

        String annotation(Object versions) {
            return annotation.formatted(versions);
        }
    }

    private static final String TYPES = """
            enum Size { #1 SMALL, #2 LARGE }
            enum MoreSizes { #0 TINY, #1 SMALL, #2 LARGE }
            enum Status { #0 OK, #1 DECLINED }
            enum MoreStatuses { #0 OK, #1 DECLINED, #2 HELD }
            enum Color { RED, GREEN }
            enum MoreColors { RED, GREEN, BLUE }
            record Amount(int qty, int scale) {}
            @KafkaValue record Sku(String value) { public Sku { if (value.isEmpty()) throw new IllegalArgumentException(); } }
            """;

    private static final Pattern SNIPPET = Pattern.compile("`([^`]+)`( to the @KafkaRetired record)?");
    private static final Pattern RETIRED = Pattern.compile("@KafkaRetired record Retired\\((.*)\\) \\{}");
    private static final Pattern VERSIONS = Pattern.compile("versions = \"(.*)\"");

    private final Kind kind;
    private final Map<String, String> components = new LinkedHashMap<>();
    private final List<String> retired = new ArrayList<>();
    private String members = "";
    private Versions versions;

    /** Creates the record from components that are separated by semicolons. */
    EditedOrder(Kind kind, String components) {
        this.kind = kind;
        this.versions = Versions.range(1, kind == Kind.RESPONSE ? 2 : 1);
        List.of(components.split(";", -1)).forEach(this::put);
    }

    /** Adds a component, or replaces the one with its name. */
    void put(String component) {
        components.put(name(component), component);
    }

    /** Adds a member to the body of the record. */
    void declare(String member) {
        members += member;
    }

    /** Returns the source of a component, or an empty string if there is none with that name. */
    String component(String name) {
        return Objects.requireNonNullElse(components.get(name), "");
    }

    private static String name(String component) {
        return component.replaceFirst(".* ", "");
    }

    /** Adds a version, and returns its number. */
    int addVersion() {
        versions = Versions.range(1, versions.highest() + 1);
        return versions.highest();
    }

    /** Confirms the edits of the retired components, which change the bytes of an event by position. */
    void confirmRetired() {
        retired.replaceAll(component -> LockFixture.CONFIRMED + component);
    }

    /** Applies everything that the advice has between backticks. */
    void paste(String advice) {
        for (Matcher snippet = SNIPPET.matcher(advice); snippet.find(); ) {
            String text = snippet.group(1);
            Matcher record = RETIRED.matcher(text);
            Matcher range = VERSIONS.matcher(text);
            if (range.matches()) {
                versions = Versions.parse(range.group(1));
            } else if (record.matches() || snippet.group(2) != null) {
                retired.add(record.matches() ? record.group(1) : text);
                components.remove(name(retired.get(retired.size() - 1)));
            } else {
                put(text);
            }
        }
    }

    JavaFileObject file() {
        String nested = retired.isEmpty() ? "" : "@KafkaRetired record Retired(" + String.join(", ", retired) + ") {}";
        return OrderFixture.withAnnotation(
                kind.annotation(versions), String.join(", ", components.values()), members + nested + TYPES);
    }
}
