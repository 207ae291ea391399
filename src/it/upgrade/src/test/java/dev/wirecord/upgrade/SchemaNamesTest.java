package dev.wirecord.upgrade;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.support.Repository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    /** Matches a name or Message.field. Group 1 is set if the name is only a suffix. */
    private static final Pattern LITERAL =
            Pattern.compile("(endsWith\\()?\"([A-Za-z][A-Za-z0-9]*(?:\\.[A-Za-z0-9]+)?)\"");

    static Stream<String> files() {
        return FILES.stream();
    }

    @ParameterizedTest
    @MethodSource("files")
    void everyNameIsInACatalog(String file) {
        Set<String> known = ReviewedList.named("custom-schema-names").entries();
        for (Catalog catalog : Catalog.ALL) {
            for (MessageCodec<?> codec : catalog.codecs()) {
                known.addAll(messageNames(codec));
            }
            for (CatalogField field : catalog.fields()) {
                String component = decapitalize(field.name());
                known.addAll(List.of(field.name(), component, field.message().name() + "." + component));
            }
        }

        ManualWork.assertNone(
                file,
                "remove or correct these names, which no catalog has",
                LITERAL.matcher(Repository.read(file))
                        .results()
                        .filter(literal -> literal.group(1) == null)
                        .map(literal -> literal.group(2))
                        // A lowercase word may be anything, such as a parameter name in an error.
                        .filter(name -> !name.matches("[a-z0-9]+") && !known.contains(name))
                        .toList());
    }

    @Test
    void codeThatUsesARenamedOrReplacedNameIsReviewed() {
        Map<String, Set<String>> findings = new LinkedHashMap<>();
        List<Rename> renames = renames();
        for (String file : FILES) {
            Set<String> names = LITERAL.matcher(Repository.read(file))
                    .results()
                    .flatMap(literal -> Stream.of(literal.group(2).split("\\.", -1)))
                    .map(SchemaNamesTest::decapitalize)
                    .collect(Collectors.toSet());
            findings.put(
                    file,
                    renames.stream()
                            .filter(rename -> rename.isHalfMatchedBy(names))
                            .map(Rename::label)
                            .collect(Collectors.toSet()));
        }

        ReviewedList reviewed = ReviewedList.named("renames");
        Set<String> all = findings.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        String files = FILES.stream()
                .filter(file -> !reviewed.entries().containsAll(findings.get(file)))
                .collect(Collectors.joining(", "));
        reviewed.assertEqualTo(all, files, "match both the old and the new names, because both catalogs are in use");
    }

    /** A name that the newest catalog has changed. The new name is empty if the latest version has dropped the field. */
    private record Rename(String owner, String oldName, String newName) {

        boolean isHalfMatchedBy(Set<String> names) {
            return names.contains(decapitalize(oldName)) != names.contains(decapitalize(newName));
        }

        String label() {
            return owner + oldName + "->" + (newName.isEmpty() ? "(dropped)" : newName);
        }
    }

    /** Finds renames by Java names, which never change. */
    private static List<Rename> renames() {
        Map<String, String> fieldNames = new HashMap<>();
        latestFields(Catalog.NEWEST).forEach(field -> fieldNames.put(field.component(), field.name()));
        Map<String, List<String>> messageNames = new HashMap<>();
        Catalog.NEWEST
                .codecs()
                .forEach(codec -> messageNames.put(codec.recordType().getName(), messageNames(codec)));

        List<Rename> renames = new ArrayList<>();
        for (Catalog catalog : Catalog.ALL) {
            latestFields(catalog)
                    .forEach(field -> renames.add(new Rename(
                            field.message().name() + ".",
                            field.name(),
                            fieldNames.getOrDefault(field.component(), ""))));
            for (MessageCodec<?> codec : catalog.codecs()) {
                List<String> before = messageNames(codec);
                List<String> after =
                        messageNames.getOrDefault(codec.recordType().getName(), before);
                renames.add(new Rename("", before.get(0), after.get(0)));
                renames.add(new Rename("", before.get(1), after.get(1)));
            }
        }
        renames.removeIf(rename -> rename.oldName().equals(rename.newName()));
        return renames;
    }

    private static Stream<CatalogField> latestFields(Catalog catalog) {
        return catalog.fields().stream()
                .filter(field ->
                        field.versions().contains(field.message().versions().highest()));
    }

    /** Returns the name of a message with and without its suffix. */
    private static List<String> messageNames(MessageCodec<?> codec) {
        return List.of(codec.name(), codec.name().replaceFirst("(Request|Response|Key|Value)$", ""));
    }

    static String decapitalize(String name) {
        return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
