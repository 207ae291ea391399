package dev.wirecord.upgrade;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.codec.TopicPair;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.ScalarType;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the filter chain can tell which name belongs to each topic id. */
class NamedTopicsTest {

    @Test
    void eachTopicIdBesideATopicNameFormsAPair() {
        List<CatalogField> ids = Catalog.INSTANCE.apiFields().stream()
                .filter(field -> field.name().equals(TopicPair.ID_FIELD))
                .filter(field -> field.struct().fields().stream()
                        .anyMatch(
                                name -> name.type() == ScalarType.STRING && name.entityType() == EntityType.TOPIC_NAME))
                .toList();

        assertFalse(ids.isEmpty());
        ManualWork.assertNone(
                "runtime/src/main/java/dev/wirecord/codec/TopicPair.java",
                "choose the name that belongs to the topic id in these messages",
                ids.stream()
                        .filter(id -> TopicPair.nameField(id.struct()) == null)
                        .map(id -> id.message().name())
                        .toList());
    }
}
