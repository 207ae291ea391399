package dev.wirecord.kafka.handwritten;

import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The mistakes that a user can make in a record, and that still compile. */
enum Mutation {
    // Few messages have tags, so these get the first choice.
    OTHER_TAG,
    UNTAGGED,
    LATER_TAG,
    TAGGED_DEFAULT,
    LEFTOVER,
    SWAPPED_WITH_SAME_TYPE,
    OTHER_TYPE,
    NOT_A_LIST,
    MISSING,
    EXTRA,
    SWAPPED,
    STARTS_LATER,
    STARTS_EARLIER,
    NOT_NULLABLE,
    NOT_COMPACT,
    NESTED,
    FLEXIBLE_EARLIER,
    NEVER_FLEXIBLE;

    private static final List<String> NUMBERS = List.of("short", "int", "long");
    private static final List<String> SCALARS = List.of("boolean", "short", "int", "long", "double", "UUID", "String");

    private record Site(List<Component> record, int index) {}

    /** Makes the mistake at a random component, and returns false if the message has none that allows it. */
    boolean apply(HandWritten message, Random random) {
        if (this == LEFTOVER) {
            return addLeftover(message, random);
        }
        List<Site> sites = new ArrayList<>();
        for (List<Component> record : message.records.values()) {
            for (int i = 0; i < record.size(); i++) {
                if (isPossible(message, record, i)) {
                    sites.add(new Site(record, i));
                }
            }
        }
        if (!sites.isEmpty()) {
            Site site = sites.get(random.nextInt(sites.size()));
            edit(message, site.record, site.index, random);
        }
        return !sites.isEmpty();
    }

    /** Declares a field for all versions that Kafka has only in versions that the message lacks. */
    private static boolean addLeftover(HandWritten message, Random random) {
        if (message.omitted.isEmpty()) {
            return false;
        }
        HandWritten.Omitted omitted = message.omitted.get(random.nextInt(message.omitted.size()));
        Component component = message.component(omitted.field());
        component.remove("versions", "nullable", "defaultValue");
        component.keepsName = true;
        omitted.record().add(omitted.index(), component);
        return true;
    }

    private boolean isPossible(HandWritten message, List<Component> record, int index) {
        Component component = record.get(index);
        Versions versions = component.versions().intersect(message.versions);
        boolean isTagged = component.tag() >= 0;
        boolean isScalar = SCALARS.contains(component.type);
        return switch (this) {
            case OTHER_TAG, UNTAGGED -> isTagged;
            case LATER_TAG -> isTagged && versions.lowest() < versions.highest();
            case TAGGED_DEFAULT ->
                NUMBERS.contains(component.type)
                        && (isTagged
                                || tagged(message).stream()
                                        .anyMatch(each -> record.equals(message.records.get(each.type))));
            case LEFTOVER -> false;
            case SWAPPED_WITH_SAME_TYPE -> !isTagged && !versions.isNone() && twin(record, component) >= 0;
            case OTHER_TYPE, EXTRA -> true;
            case NOT_A_LIST -> component.type.startsWith("List<");
            case MISSING -> !isTagged;
            case SWAPPED, NESTED ->
                !isTagged && index > 0 && record.get(index - 1).tag() < 0;
            case STARTS_LATER -> !isTagged && isScalar && versions.lowest() < versions.highest();
            case STARTS_EARLIER -> !isTagged && versions.lowest() > message.versions.lowest();
            case NOT_NULLABLE -> component.attributes.containsKey("nullable");
            case NOT_COMPACT -> !isTagged && component.type.equals("String");
            case FLEXIBLE_EARLIER -> message.flexible.lowest() > message.versions.lowest();
            case NEVER_FLEXIBLE -> tagged(message).isEmpty();
        };
    }

    private void edit(HandWritten message, List<Component> record, int index, Random random) {
        Component component = record.get(index);
        Versions versions = component.versions();
        switch (this) {
            case OTHER_TAG -> component.attributes.put("tag", "100");
            case UNTAGGED -> component.remove("tag");
            case TAGGED_DEFAULT -> component.setText("defaultValue", 7);
            case LEFTOVER -> throw new AssertionError("a leftover is no edit of a component");
            case SWAPPED_WITH_SAME_TYPE -> {
                int other = twin(record, component);
                component.keepsName = true;
                record.get(other).name = "swapped";
                Collections.swap(record, index, other);
            }
            case OTHER_TYPE -> retype(component, otherScalar(component.type, random));
            case NOT_A_LIST -> retype(component, component.type.replaceAll("List<|>", ""));
            case MISSING -> record.remove(index);
            case EXTRA -> record.add(index + random.nextInt(2), new Component(otherScalar("", random), "surplus"));
            case SWAPPED -> Collections.swap(record, index - 1, index);
            case LATER_TAG, STARTS_LATER ->
                component.setText(
                        "versions",
                        versions.intersect(Versions.from(
                                versions.intersect(message.versions).lowest() + 1)));
            case STARTS_EARLIER -> {
                component.setText("versions", Versions.range(versions.lowest() - 1, versions.highest()));
                component.attributes.remove("defaultValue", "\"null\"");
            }
            case NOT_NULLABLE -> component.remove("nullable", "defaultValue");
            case NOT_COMPACT -> component.setText("flexible", "none");
            case NESTED -> {
                message.records.put("Two", new ArrayList<>(List.of(record.remove(index - 1), component)));
                record.set(index - 1, new Component("Two", "two"));
            }
            case FLEXIBLE_EARLIER -> message.flexible = Versions.from(message.flexible.lowest() - 1);
            case NEVER_FLEXIBLE -> message.flexible = Versions.NONE;
        }
    }

    /** Returns the index of another component with the same type and attributes, or -1. */
    private static int twin(List<Component> record, Component component) {
        return IntStream.range(0, record.size())
                .filter(i -> !record.get(i).equals(component)
                        && record.get(i).type.equals(component.type)
                        && record.get(i).attributes.equals(component.attributes))
                .findFirst()
                .orElse(-1);
    }

    static List<Component> tagged(HandWritten message) {
        return message.records.values().stream()
                .flatMap(List::stream)
                .filter(component -> component.tag() >= 0)
                .toList();
    }

    private static String otherScalar(String type, Random random) {
        List<String> others =
                SCALARS.stream().filter(other -> !other.equals(type)).toList();
        return others.get(random.nextInt(others.size()));
    }

    private static void retype(Component component, String type) {
        component.type = type;
        component.remove("nullable", "defaultValue", "type");
    }
}
