package dev.wirecord.processor.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.schema.ScalarType;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The annotations depend on nothing, so they have enums of their own. The processor reads their constants by name as the
 * schema model's, which must therefore be the same.
 */
class AnnotationConstantsTest {

    private static List<String> names(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Enum::name).toList();
    }

    @Test
    void messageTypes() {
        assertEquals(
                names(dev.wirecord.schema.MessageType.values()),
                names(Stream.of(MessageType.values())
                        .filter(type -> type != MessageType.INFERRED)
                        .toArray(MessageType[]::new)));
    }

    @Test
    void entityTypes() {
        assertEquals(names(dev.wirecord.schema.EntityType.values()), names(EntityType.values()));
    }

    @Test
    void wireTypesAreScalars() {
        List<String> scalars = names(ScalarType.values());
        for (WireType type : WireType.values()) {
            assertEquals(type != WireType.INFERRED, scalars.contains(type.name()), type.name());
        }
    }
}
