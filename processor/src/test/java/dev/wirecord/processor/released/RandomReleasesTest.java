package dev.wirecord.processor.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.StructSchema;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random edits over several releases. {@link Releases} checks that no public member is lost. */
@Tag("slow")
class RandomReleasesTest {

    private static final int MESSAGES = 12;

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("releases.seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aComponentStandsForTheSameFieldAfterCompatibleEdits(long seed, @TempDir Path directory) throws Exception {
        List<RandomSchema> schemas = schemas(seed);
        Releases releases = new Releases(directory);
        Map<String, String> released = Map.of();
        for (int release = 0; release < 4; release++) {
            releases.release(texts(schemas));
            assertEquals(List.of(), releases.notes());
            Map<String, String> current = new HashMap<>();
            CodecRegistry registry = releases.registry();
            registry.entries().stream()
                    .map(entry -> registry.codec(entry.name()))
                    .forEach(codec ->
                            addFields(codec.recordType(), codec.schema().body(), current));
            released.forEach((component, field) -> assertEquals(field, current.get(component), component));
            assertTrue(current.size() > released.size());
            released = current;
            schemas.forEach(RandomSchema::editCompatibly);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noMemberIsLostAfterAnyEdit(long seed, @TempDir Path directory) throws Exception {
        List<RandomSchema> schemas = schemas(seed);
        Releases releases = new Releases(directory).release(texts(schemas));
        for (int release = 0; release < 3; release++) {
            schemas.forEach(RandomSchema::editCompatibly);
            schemas.forEach(RandomSchema::editInPlace);
            releases.release(texts(schemas));
            assertEquals(Set.of("ReleasedFieldRemoved"), Set.copyOf(releases.notes()));
        }
    }

    private static void addFields(Class<?> record, StructSchema struct, Map<String, String> fields) {
        for (int i = 0; i < struct.fields().size(); i++) {
            RecordComponent component = record.getRecordComponents()[i];
            FieldSchema field = struct.fields().get(i);
            fields.put(record.getName() + "." + component.getName(), field.about());
            FieldType type = field.type() instanceof ArrayType array ? array.element() : field.type();
            if (type instanceof StructSchema nested) {
                Type element = component.getGenericType() instanceof ParameterizedType list
                        ? list.getActualTypeArguments()[0]
                        : component.getType();
                addFields((Class<?>) element, nested, fields);
            }
        }
    }

    private static List<RandomSchema> schemas(long seed) {
        Random random = new Random(seed);
        return IntStream.range(0, MESSAGES)
                .mapToObj(i -> new RandomSchema("Gate" + i, random))
                .toList();
    }

    private static String[] texts(List<RandomSchema> schemas) {
        return schemas.stream().map(RandomSchema::text).toArray(String[]::new);
    }
}
