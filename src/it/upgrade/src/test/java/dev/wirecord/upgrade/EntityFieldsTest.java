package dev.wirecord.upgrade;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.entity.UnsupportedEntityException;
import dev.wirecord.plan.EntityFields;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.ScalarType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class EntityFieldsTest {

    private static final String FILE = Sources.RUNTIME + "plan/EntityFields.java";

    /** The catalog's EveryApiTest reads this list, too. */
    private static final ReviewedList OTHER_FIELDS =
            new ReviewedList("catalog/src/test/resources/dev/wirecord/kafka/entity/other-fields.txt");

    @Test
    void everyStringUuidAndBytesFieldIsClassifiedOrReviewed() {
        OTHER_FIELDS.assertContains(
                candidates()
                        .filter(field -> !isClassified(field))
                        .map(CatalogField::key)
                        .collect(Collectors.toSet()),
                FILE,
                "classify these fields if they refer to topics, groups or transactional ids");
        OTHER_FIELDS.assertWithin(candidates().map(CatalogField::key).collect(Collectors.toSet()));
    }

    private static Stream<CatalogField> candidates() {
        return Catalog.INSTANCE.apiFields().stream()
                .filter(field -> field.holds(ScalarType.STRING, ScalarType.UUID, ScalarType.BYTES))
                .filter(field ->
                        !field.name().equals("ErrorMessage") && field.message().apiKey() != ApiKeys.ENVELOPE);
    }

    private static boolean isClassified(CatalogField field) {
        return IntStream.of(Catalog.each(field.versions()))
                .allMatch(version -> EntityFields.of(field.message(), version, field.struct()).stream()
                        .anyMatch(entity -> entity.field().equals(field.schema())));
    }

    @Test
    void everyResourceTypeIsKnown() {
        Class<?> table = Internals.load("dev.wirecord.entity.ResourceTypes");
        List<String> unknown = new ArrayList<>();
        for (ConfigResource.Type type : EnumSet.complementOf(EnumSet.of(ConfigResource.Type.UNKNOWN))) {
            try {
                Internals.call(table, "ofConfig", type.id());
            } catch (UnsupportedEntityException e) {
                unknown.add("ConfigResource.Type." + type + " (" + type.id() + ")");
            }
        }
        for (ResourceType type : EnumSet.complementOf(EnumSet.of(ResourceType.UNKNOWN, ResourceType.ANY))) {
            if (Internals.call(table, "ofAcl", type.code()) == EntityType.UNKNOWN) {
                unknown.add("ResourceType." + type + " (" + type.code() + ")");
            }
        }

        ManualWork.assertNone(Sources.RUNTIME + "entity/ResourceTypes.java", "map these resource types", unknown);
    }

    @Test
    void everyCoordinatorTypeIsKnown() {
        Class<?> table = Internals.load("dev.wirecord.entity.CoordinatorKeys");
        Set<String> known =
                Stream.of(table.getDeclaredFields()).map(Field::getName).collect(Collectors.toSet());

        ManualWork.assertNone(
                Sources.RUNTIME + "entity/CoordinatorKeys.java",
                "add a constant and a case for these FindCoordinator key types",
                NewestKafka.constants("common.requests.FindCoordinatorRequest$CoordinatorType", "id").values().stream()
                        .filter(type -> !known.contains(type))
                        .toList());
    }
}
