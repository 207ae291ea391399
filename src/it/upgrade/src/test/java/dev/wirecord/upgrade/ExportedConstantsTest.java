package dev.wirecord.upgrade;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.support.Repository;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** ApiTest fails for new constants, too, but the upgrade command runs only this module. */
class ExportedConstantsTest {

    private static final String FILE = "src/it/api/runtime.txt";

    @Test
    void generatedConstantsAreInTheApiDescription() {
        Set<String> words = new HashSet<>(Arrays.asList(Repository.read(FILE).split("\\s+", -1)));

        ManualWork.assertNone(
                FILE,
                "run ApiTest with -Dapi.update=true, as src/site/design/building.md shows, to add these constants",
                Stream.of(ApiKeys.class, KafkaError.class)
                        .flatMap(type -> Stream.of(type.getFields()))
                        .map(Field::getName)
                        .filter(name -> !words.contains(name))
                        .toList());
    }
}
