package dev.wirecord.processor.javatypes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.support.Page;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the first advice for a set or map with its own order, and checks the order that a reader gets. */
class OrderedCollectionsTest {

    private static final String ITEMS = "Stream.of(\"tea\", \"coffee\", \"milk\")";

    @ParameterizedTest
    @ValueSource(strings = {"SequencedSet", "LinkedHashSet", "NavigableSet"})
    void theAdvisedListKeepsTheOrderOfASet(String type) {
        String advised =
                Page.matches("Use (\\w+<String>)", error(type + "<String>")).getFirst();

        assertEquals("[tea, coffee, milk]", roundTrip(advised, ITEMS + ".toList()"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SequencedMap", "LinkedHashMap", "NavigableMap"})
    void theAdvisedListKeepsTheOrderOfAMap(String type) {
        String error = error(type + "<String, Integer>");
        assertTrue(error.contains("Use a List of records with a key and a value"), error);

        assertEquals(
                "[Item[key=tea, value=3], Item[key=coffee, value=6], Item[key=milk, value=4]]",
                roundTrip("List<Item>", ITEMS + ".map(key -> new Item(key, key.length())).toList()"));
    }

    private static String error(String type) {
        return compile(type, "null").errors().getFirst().getMessage(Locale.ROOT);
    }

    private static String roundTrip(String type, String value) {
        return CompiledCode.of(compile(type, value))
                .newInstance("org.example.Cart$Copy")
                .toString();
    }

    private static Compilation compile(String type, String value) {
        return Compilations.compile(Sources.source("org.example.Cart", """
                import java.util.*;
                import java.util.stream.Stream;

                @KafkaEvent(byName = true)
                public record Cart(%s items) {
                    public record Item(String key, Integer value) {}

                    public record Copy() {
                        @Override
                        public String toString() {
                            var codec = CartCodec.INSTANCE.at(1);
                            return codec.decode(codec.encode(new Cart(%s))).items().toString();
                        }
                    }
                }
                """.formatted(type, value)));
    }
}
