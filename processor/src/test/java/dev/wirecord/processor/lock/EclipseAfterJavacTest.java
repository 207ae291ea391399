package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Eclipse;
import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compiles a class with javac, as a Maven build does, and then with Eclipse's compiler, as an IDE does. */
@Tag("slow")
class EclipseAfterJavacTest extends LockFixture {

    private static final String INITIALIZERS = """
            @KafkaEvent(byName = true)
            public class Account {
                static final int LIMIT = 2 * 5;
                boolean yes = true;
                boolean no = false;
                boolean named = Boolean.TRUE;
                byte small = -128;
                short octal = 017;
                int hex = 0xFFFF_FFFF;
                int negative = -1;
                int lowest = -2147483648;
                int enclosed = (-(3));
                int constant = LIMIT;
                int negated = -LIMIT;
                int inverted = ~1;
                int letter = 'a';
                int sum = 1 + 2;
                long large = 10_000_000_000L;
                long lowestLong = -9223372036854775808L;
                long zero = 0x0L;
                long time = System.nanoTime();
                float share = 0.1f;
                double rate = 1e-3;
                double negativeZero = -0.0;
                double whole = 2;
                String tier = "STANDARD";
            }
            """;

    @ParameterizedTest
    @EnumSource
    void acceptsTheClassesOfTheGuide(Eclipse eclipse) throws IOException {
        List<String> listings = guideClasses();
        assertFalse(listings.isEmpty());

        for (String listing : listings) {
            Files.deleteIfExists(lock());
            // Lombok cannot run here, so the codec accesses the fields directly.
            String plain = listing.replaceAll("(?m)^@(?!Kafka).*\n|private ", "");
            Path source = write(plain + " class BaseEvent { String id; } record Address(String city) {}");
            assertEquals("", clean("-Xlint:-auxiliaryclass").compile(source));

            assertEquals("", compile(eclipse, source, "-Awirecord.lock.mode=check"), listing);
        }
    }

    @ParameterizedTest
    @EnumSource
    void locksTheSameInitializersAsJavac(Eclipse eclipse) throws IOException {
        Path source = write(INITIALIZERS);
        assertEquals("", clean("-proc:only").compile(source));
        String ofJavac = lockText();

        assertEquals("", compile(eclipse, source, "-Awirecord.lock.mode=check"));

        Files.delete(lock());
        assertEquals("", compile(eclipse, source));
        assertEquals(ofJavac, lockText());
    }

    @ParameterizedTest
    @EnumSource
    void rejectsAChangedInitializer(Eclipse eclipse) throws IOException {
        assertEquals("", clean("-proc:only").compile(write(INITIALIZERS)));

        String log = compile(
                eclipse, write(INITIALIZERS.replace("2 * 5", "11").replace("yes = true", "yes = Math.random() > 0")));

        assertTrue(log.contains("[LockDefaultChanged]"), log);
        assertTrue(log.contains("@KafkaField(defaultValue = \"10\") int constant"), log);
        assertTrue(log.contains("@KafkaField(defaultValue = \"true\") boolean yes"), log);
    }

    private static List<String> guideClasses() throws IOException {
        try (Stream<Path> chapters = Files.list(Repository.path("src/site/guide"))) {
            return chapters.flatMap(chapter -> Page.read("guide/" + chapter.getFileName()).blocks("java").stream())
                    .filter(listing -> listing.matches("(?s).*@Kafka(Event|Message)[^{;]*\\bclass .*"))
                    .toList();
        }
    }

    private Path write(String declaration) throws IOException {
        String name = Page.matches("class (\\w+)", declaration).getFirst();
        return Files.writeString(
                Files.createDirectories(folder.resolve("shop")).resolve(name + ".java"),
                "package shop; import dev.wirecord.annotation.*; import java.util.*; " + declaration);
    }

    private String compile(Eclipse eclipse, Path source, String... options) throws IOException {
        return eclipse.compile(source, Files.createTempDirectory(folder, "output"), lock(), options);
    }
}
