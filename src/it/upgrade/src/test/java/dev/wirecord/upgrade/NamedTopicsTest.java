package dev.wirecord.upgrade;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.MessageType;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks the table of the API versions in which a typed filter gets topic names that are not in the frame. */
class NamedTopicsTest {

    private static final String FILE = Sources.NET + "filter/NamedTopics.java";

    @Test
    void theTableHasExactlyTheVersionsInWhichAnIdCanReplaceAName() {
        Map<?, ?> table = (Map<?, ?>)
                Internals.field(Internals.load("dev.wirecord.net.filter.NamedTopics"), "FIRST_VERSION_WITH_IDS");
        Set<String> listed = new TreeSet<>();
        table.forEach((request, version) -> listed.add(((Class<?>) request).getSimpleName() + " v" + version));
        Set<String> needed = new TreeSet<>();
        Set<Integer> found = new HashSet<>();
        Catalog catalog = Catalog.INSTANCE;
        for (CatalogField field : catalog.apiFields()) {
            int apiKey = field.message().apiKey();
            for (int version : Catalog.each(field.versions())) {
                // The lookup of a name is itself a Metadata request by id.
                if (apiKey != ApiKeys.METADATA && canReplaceName(field, version) && found.add(apiKey)) {
                    needed.add(catalog.registry().request(apiKey).name() + " v" + version);
                }
            }
        }

        ManualWork.assertNone(
                FILE,
                "fill in the topic names from these versions on",
                needed.stream().filter(row -> !listed.contains(row)).toList());
        ManualWork.assertNone(
                FILE,
                "remove these rows, which no catalog needs",
                listed.stream().filter(row -> !needed.contains(row)).toList());
    }

    /** Ignores a response's nullable name, which is null only for an unknown id. */
    private static boolean canReplaceName(CatalogField id, int version) {
        boolean isRequest = id.message().type() == MessageType.REQUEST;
        return id.name().equals("TopicId")
                && id.struct().fields().stream()
                        .anyMatch(name -> name.entityType() == EntityType.TOPIC_NAME
                                && (!name.isPresent(version) || (isRequest && name.isNullable(version))));
    }
}
