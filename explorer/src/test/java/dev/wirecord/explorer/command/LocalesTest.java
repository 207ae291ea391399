package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.site.Site;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys, offsets, bytes and names are the same wherever the user is from. */
class LocalesTest {

    private static <T> T in(String language, Supplier<T> work) {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag(language));
        try {
            return work.get();
        } finally {
            Locale.setDefault(before);
        }
    }

    private static List<Run> runs() {
        return Stream.of(
                        "apis",
                        "apis --json",
                        "versions InitProducerId",
                        "schema listoffsets",
                        "smallest ApiVersions",
                        "smallest --color=always listoffsets",
                        "explain 0000000e 0012 0000 00000007 0004 74657374",
                        "explain --json 0000000e 0012 0000 00000007 0004 7465",
                        // A string with a control character.
                        "explain -b -a InitProducerId -v 0 0002 4901 00000001",
                        "encode InitProducerId -v 0 {\"transactionalId\":\"I\",\"transactionTimeoutMs\":12}",
                        "schema INITPRODUCERIT")
                .map(line -> Run.of(line.split(" ")))
                .toList();
    }

    private static List<String> pages() {
        Site site = new Site(CodecRegistry.load(), false);
        return Stream.of("index.html", "Produce-v9.html", "ListOffsets-versions.html")
                .map(path -> site.page(path).orElseThrow())
                .toList();
    }

    /** Persian and the Arabic of Egypt have digits of their own, and Turkish another capital i. */
    @ParameterizedTest
    @ValueSource(strings = {"fa", "ar-EG", "tr"})
    @Tag("slow")
    void theLanguageOfTheMachineChangesNothing(String language) {
        assertEquals(in("en", LocalesTest::runs), in(language, LocalesTest::runs));
        assertEquals(in("en", LocalesTest::pages), in(language, LocalesTest::pages));
    }

    /** Without this the test above would compare nothing. */
    @Test
    void theLanguagesDoDiffer() {
        assertNotEquals("12", in("fa", () -> String.format("%d", 12)));
        assertNotEquals("12", in("ar-EG", () -> String.format("%d", 12)));
        assertNotEquals("i", in("tr", () -> "I".toLowerCase(Locale.getDefault())));
    }
}
