package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The notes about Jackson's names and omissions, compared with the JSON that Jackson writes. */
@Tag("slow")
class JacksonNotesTest extends LockFixture {

    private static final String BUNDLE = "@Retention(RetentionPolicy.RUNTIME) @JacksonAnnotationsInside";

    private static JavaFileObject event(String declaration, String others) {
        return Sources.source(
                "shop.Event",
                "import com.fasterxml.jackson.annotation.*; import java.lang.annotation.*; import java.util.*;\n"
                        + "@KafkaEvent(byName = true) public " + declaration + "\n" + others.replace("BUNDLE", BUNDLE));
    }

    private static Workspace jacksonAnnotations() throws URISyntaxException {
        return new Workspace(Path.of(JsonProperty.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()));
    }

    private Workspace withJackson() throws IOException, URISyntaxException {
        return clean("-Xlint:-auxiliaryclass").with(jacksonAnnotations());
    }

    /** Expects one diagnostic with this text, or none if it is empty. Only a hidden field is an error. */
    private static void assertNote(String note, String log) {
        List<String> notes = log.lines()
                .filter(line -> line.contains("Note: [") || line.contains("error: [HiddenField]"))
                .toList();
        assertFalse(log.replace("error: [HiddenField]", "").contains("error:") || log.contains("warning:"), log);
        assertEquals(note.isEmpty() ? 0 : 1, notes.size(), log);
        assertTrue(log.contains(note), log);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            @B public String key; | BUNDLE @JsonIgnore @interface B {} | id | Key | [HiddenField] key of Event would be stored, but Jackson omits it because of @JsonIgnore in @B.
            @A public String key; | BUNDLE @B @interface A {} BUNDLE @A @JsonIgnore @interface B {} | id | Key | @JsonIgnore in @B.
            @Plain public String key; | @Retention(RetentionPolicy.RUNTIME) @JsonIgnore @interface Plain {} | id key | Key | ''
            @B public String key; | @JacksonAnnotationsInside @JsonIgnore @interface B {} | id key | Key | ''
            @B public String key; | BUNDLE @JsonProperty("code") @interface B {} | id code | Key | [ByNameJsonName] key is stored as Key, but its JSON name is "code"
            @B String key; | BUNDLE @JsonProperty @interface B {} | id key | Key | ''
            public String issuer; public String issuer() { return issuer; } | '' | id issuer | Issuer | ''
            String issuer; public String issuer() { return issuer; } | '' | id | Issuer | it has no public getter
            String isOpen; public String isOpen() { return isOpen; } | '' | id | IsOpen | it has no public getter
            Boolean open; public Boolean isOpen() { return open; } | '' | id open | Open | ''
            """)
    void aNoteAgreesWithJacksonAndKeepsTheStoredName(
            String member, String others, String json, String stored, String note) throws Exception {
        assertNote(note, withJackson().compile(event("class Event { public String id; " + member + " }", others)));

        Workspace workspace = withJackson();
        workspace.compile(event("class Event { public String id; @KafkaField " + member + " }", others));

        JsonNode written = new ObjectMapper()
                .valueToTree(workspace
                        .classLoader()
                        .loadClass("shop.Event")
                        .getConstructor()
                        .newInstance());
        assertEquals(json, String.join(" ", (Iterable<String>) written::fieldNames));
        assertTrue(lockText().contains("\n  " + stored + " "), lockText());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            record Event(@B String key) {} | BUNDLE @JsonIgnore @interface B {} | [HiddenField] key
            @B record Event(String key) {} | BUNDLE @JsonIgnoreProperties("key") @interface B {} | [HiddenField] key
            record Event(@B R r) {} | record R(String key) {} BUNDLE @JsonIgnoreProperties("key") @interface B {} | [HiddenField] key
            record Event(@B R r) {} | record R(String key) {} BUNDLE @JsonUnwrapped @interface B {} | [ByNameUnwrapped] r
            record Event(R r) {} | @B record R(String key) {} BUNDLE @JsonIgnoreType @interface B {} | [HiddenField] r
            record Event(S s) {} | enum S { A; @B int n() { return 1; } } BUNDLE @JsonValue @interface B {} | [ByNameJsonValue] S
            record Event(P p) {} | sealed interface P { @B record C() implements P {} } BUNDLE @JsonTypeName("card") @interface B {} | [ByNameJsonName] C
            """)
    void aBundleHasTheNoteOfItsAnnotation(String declaration, String others, String note) throws Exception {
        assertNote(note, withJackson().compile(event(declaration, others)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            true | A; public String toString() { return "a"; } | not by its toString(), which Jackson 3 writes
            false | A; public String toString() { return "a"; } | ''
            true | A | ''
            true | @JsonProperty("A") A; public String toString() { return "a"; } | ''
            """)
    void anEnumWithToStringHasANoteUnderJackson3(boolean hasJackson3, String body, String note) throws Exception {
        JavaFileObject mapper = JavaFileObjects.forSourceString(
                "ObjectMapper",
                "package " + (hasJackson3 ? "tools.jackson.databind" : "other") + "; class ObjectMapper {}");

        assertNote(note, withJackson().compile(event("record Event(S s) {}", "enum S { " + body + " }"), mapper));
    }

    @Test
    void aLibraryHasItsNoteButNoWarningAboutMissingAnnotations() throws Exception {
        Path classes = Files.createDirectory(folder.resolve("library"));
        Workspace library = new Workspace(classes).with(jacksonAnnotations());
        assertCompiles(library, Sources.source("lib.User", """
                import com.fasterxml.jackson.annotation.*; import java.lang.annotation.*;
                @JsonIncludeProperties("name") public class User {
                    @Nullable @Described @Marks.Nested @Missing public String name;
                    public String password;
                    %s @JsonIgnore public @interface Secret {}
                }
                enum When { MAYBE }
                @interface Nonnull { When when(); }
                @interface Missing {}
                @Nonnull(when = When.MAYBE) @interface Nullable {}
                @Nonnull(when = When.MAYBE) @interface Described {}
                @Nonnull(when = When.MAYBE) class Marks { @Nonnull(when = When.MAYBE) @interface Nested {} }
                """.formatted(BUNDLE)));
        for (String name : List.of("When", "Nonnull", "Missing")) {
            Files.delete(classes.resolve("lib/" + name + ".class"));
        }

        assertNote(
                "password of User", withJackson().with(library).compile(event("record Event(lib.User user) {}", "")));
        assertNote(
                "@JsonIgnore in @Secret",
                withJackson().with(library).compile(event("record Event(@lib.User.Secret String pin) {}", "")));
    }

    @Test
    void theSuperclassOfATransientFieldCausesNoWarningAboutMissingAnnotations() throws Exception {
        Path classes = Files.createDirectory(folder.resolve("library"));
        Workspace library = new Workspace(classes);
        assertCompiles(library, Sources.source("lib.Cache", """
                public class Cache extends Base {}
                @Nonnull(when = When.MAYBE) class Base {}
                @interface Nonnull { When when(); }
                enum When { MAYBE }
                """));
        Files.delete(classes.resolve("lib/When.class"));

        assertCompiles(
                withJackson().with(library), event("class Event { public String id; transient lib.Cache cache; }", ""));
    }

    @Test
    void bothWaysOfTheNoteForAJsonNameCompile() throws Exception {
        String record = "record Event(%s boolean isPaid) {}";
        assertNote("take the old name out of the wire lock", withJackson().compile(event(record.formatted(""), "")));

        assertCompiles(withJackson(), event(record.formatted("@KafkaField(name = \"Paid\")"), ""));
        Files.writeString(lock(), Files.readString(lock()).replaceFirst("(?s)shop.Event:.*", ""));
        assertCompiles(withJackson(), event(record.formatted("@KafkaField(name = \"IsPaid\")"), ""));
    }
}
