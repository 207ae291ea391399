package dev.wirecord.upgrade;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the string literals of library code that finds fields and messages by their schema names, which Kafka can change. */
class SchemaNamesTest {

    private static final List<String> FILES = List.of(
            Sources.RUNTIME + "conversation/AddressWalk.java",
            Sources.RUNTIME + "conversation/ErrorResponses.java",
            Sources.RUNTIME + "conversation/FieldMasker.java",
            Sources.RUNTIME + "conversation/Secrets.java",
            Sources.RUNTIME + "entity/EntitySite.java",
            Sources.RUNTIME + "entity/PartialRejection.java",
            Sources.RUNTIME + "entity/RequestContext.java",
            Sources.RUNTIME + "explain/CarriedMessages.java",
            Sources.RUNTIME + "explain/ControlRecords.java",
            Sources.RUNTIME + "explain/CoordinatorRecords.java",
            Sources.RUNTIME + "explain/Insides.java",
            Sources.RUNTIME + "plan/EntityFields.java",
            Sources.RUNTIME + "rejection/ErrorPlaces.java",
            Sources.RUNTIME + "rejection/NamedParts.java",
            Sources.RUNTIME + "schema/FieldHints.java",
            Sources.NET + "filter/Fetches.java",
            Sources.NET + "internal/client/ThrottleTimes.java",
            Sources.NET + "internal/proxy/StreamedFetch.java",
            Sources.JUNIT + "FaultTable.java");

    private static final ReviewedList OTHER_NAMES = ReviewedList.named("other-schema-names");

    /** The fields that the newest version of each message had at the last Kafka upgrade. */
    private static final ReviewedList KNOWN_FIELDS = new ReviewedList("src/it/upgrade/catalog-fields.txt");

    /** Matches a name or Message.field. Group 1 is set if the name is only a suffix. */
    private static final Pattern LITERAL =
            Pattern.compile("(endsWith\\()?\"([A-Za-z][A-Za-z0-9]*(?:\\.[A-Za-z0-9]+)?)\"");

    static Stream<String> files() {
        return FILES.stream();
    }

    @ParameterizedTest
    @MethodSource("files")
    void everyNameIsInTheCatalog(String file) {
        Set<String> known = OTHER_NAMES.entries();
        Catalog catalog = Catalog.INSTANCE;
        for (MessageCodec<?> codec : catalog.codecs()) {
            known.addAll(messageNames(codec));
        }
        for (CatalogField field : catalog.fields()) {
            String component = decapitalize(field.name());
            known.addAll(List.of(field.name(), component, field.message().name() + "." + component));
        }

        ManualWork.assertNone(
                file,
                "correct these names, which the catalog lacks. Keep a name that Kafka has changed, because older catalogs"
                        + " and forks still have it, and list it in " + OTHER_NAMES.file(),
                LITERAL.matcher(Repository.read(file))
                        .results()
                        .filter(literal -> literal.group(1) == null)
                        .map(literal -> literal.group(2))
                        // A lowercase word may be anything, such as a parameter name in an error.
                        .filter(name -> !name.matches("[a-z0-9]+") && !known.contains(name))
                        .toList());
    }

    /** The update only adds fields, so that it does not hide those that Kafka has renamed. */
    @Test
    void everyFieldIsKnown() throws IOException {
        Set<String> fields = KNOWN_FIELDS.entries();
        fields.addAll(latestFields());
        Map<String, String> lines = new TreeMap<>();
        for (String field : fields) {
            int space = field.indexOf(' ');
            lines.merge(field.substring(0, space), field.substring(space), String::concat);
        }
        StringBuilder table = new StringBuilder(
                "# The fields of each message's newest version. SchemaNamesTest adds the new ones, and reports those that are gone.\n");
        lines.forEach((message, names) -> table.append(message).append(names).append('\n'));

        GeneratedTable.check(KNOWN_FIELDS.file(), _ -> table.toString());
    }

    @Test
    void everyRenamedOrDroppedFieldIsReviewed() {
        Set<String> gone = KNOWN_FIELDS.entries();
        gone.removeAll(latestFields());
        Set<String> existing =
                Catalog.INSTANCE.fields().stream().map(CatalogField::key).collect(Collectors.toSet());
        Set<String> names = gone.stream()
                .map(field -> decapitalize(field.replaceFirst(".*[ .]", "")))
                .collect(Collectors.toSet());
        List<String> files = new ArrayList<>(List.of("CHANGELOG.md"));
        FILES.stream().filter(file -> literals(file).anyMatch(names::contains)).forEach(files::add);

        ManualWork.assertNone(
                String.join(", ", files),
                "list the renamed or removed fields in the changelog. Make code that matches one of these names match its"
                        + " successor too, and keep the old name. Then delete them from " + KNOWN_FIELDS.file(),
                gone.stream()
                        .map(field -> field + (existing.contains(field) ? " (ended)" : " (renamed or removed)"))
                        .toList());
    }

    private static Stream<String> literals(String file) {
        return LITERAL.matcher(Repository.read(file))
                .results()
                .flatMap(literal -> Stream.of(literal.group(2).split("\\.", -1)))
                .map(SchemaNamesTest::decapitalize);
    }

    private static Set<String> latestFields() {
        return Catalog.INSTANCE.fields().stream()
                .filter(field ->
                        field.versions().contains(field.message().versions().highest()))
                .map(CatalogField::key)
                .collect(Collectors.toSet());
    }

    /** Returns the name of a message with and without its suffix. */
    private static List<String> messageNames(MessageCodec<?> codec) {
        return List.of(codec.name(), codec.name().replaceFirst("(Request|Response|Key|Value)$", ""));
    }

    static String decapitalize(String name) {
        return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
