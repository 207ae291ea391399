package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Pastes the advice for events that lack a lock or differ from their JSON, and checks the stored values. */
@Tag("slow")
class EventChoicesTest extends AdviceFixture {

    /** An option that a module without a lock may have, and that keeps the fixture from passing {@code none}. */
    private static final String NO_LOCK_FILE = "-Awirecord.lock.mode=update";

    private static final String TYPES = """
            class Mask extends StdConverter<String, String> { public String convert(String text) { return "*"; } }
            class Iso extends ToStringSerializer { static final long serialVersionUID = 1; }
            @Retention(RetentionPolicy.RUNTIME) @JacksonAnnotationsInside @JsonSerialize(converter = Mask.class)
            @interface Sensitive {}
            @KafkaValue record Card(String number) {}
            @KafkaValue record MaskedCard(@Sensitive String number) {}
            """;

    private static JavaFileObject file(String text) {
        return source("shop.Order", """
                import com.fasterxml.jackson.annotation.*;
                import com.fasterxml.jackson.databind.annotation.JsonSerialize;
                import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
                import com.fasterxml.jackson.databind.util.StdConverter;
                import java.lang.annotation.*;
                """ + text + "\n" + TYPES);
    }

    private static Workspace withJackson(Workspace workspace) throws URISyntaxException {
        for (Class<?> type : List.of(JsonIgnore.class, JsonFactory.class, ObjectMapper.class)) {
            workspace.with(new Workspace(Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI())));
        }
        return workspace.withOption("-Xlint:-auxiliaryclass");
    }

    private Workspace unlocked(String option) throws IOException {
        return new Workspace(Files.createTempDirectory(folder, "classes")).withOption(option);
    }

    private String error(String id, Workspace workspace, String text) throws URISyntaxException {
        List<String> errors = errors(withJackson(workspace).compile(file(text)));
        assertEquals(1, errors.size(), errors.toString());
        assertTrue(errors.get(0).contains("[" + id + "]"), errors.get(0));
        return errors.get(0);
    }

    private MessageCodec<Object> build(Workspace workspace, String text) throws URISyntaxException {
        String log = withJackson(workspace).compile(file(text));
        assertFalse(log.contains("error:") || log.contains("warning:"), log);
        return codec(workspace);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoredHiddenComponentKeepsItsBytesOrIsRetired(boolean isByName) throws Exception {
        String event = "@KafkaEvent(typeId = false, byName = " + isByName
                + ") public record Order(String id, %s int qty) { %s }";
        MessageCodec<Object> old = build(clean(), event.formatted("String password,", ""));
        byte[] stored = old.encodeWithVersion(create(old, "7", "SECRET", 3), 1);
        String hidden = "@JsonIgnore String password,";

        List<String> edits = Page.code(error("HiddenField", clean(), event.formatted(hidden, "")));

        MessageCodec<Object> kept = build(clean(), event.formatted(edits.get(0) + " " + hidden, ""));
        assertArrayEquals(stored, kept.encodeWithVersion(kept.decodeWithVersion(stored), 1));
        // By position, retiring a field changes the bytes of a key, which must be confirmed.
        String retiring = edits.get(1).replace("Retired(", isByName ? "Retired(" : "Retired(" + CONFIRMED);
        MessageCodec<Object> retired = build(clean(), event.formatted("", retiring));
        Object read = retired.decodeWithVersion(stored);
        assertEquals(create(retired, "7", 3), read);
        assertFalse(new String(retired.encodeWithVersion(read, 1), ISO_8859_1).contains("SECRET"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            record Order(@JsonIgnore String password) {}                                         | remove it from the record
            record Order(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password) {} | remove it from the record
            class Order { public String id; String password; }                                   | use a class without it, or make it transient
            record Order(@JsonIgnoreProperties("password") User user) { record User(String password) {} } | use a type without it here
            """)
    void aNewHiddenFieldIsFirstLeftOut(String declaration, String advice) throws Exception {
        String error = error("HiddenField", clean(), "@KafkaEvent(byName = false) public " + declaration);

        assertTrue(
                error.matches(".*\\. If it must not be stored, " + advice + ".*Otherwise write `@KafkaField`.*"),
                error);
        assertFalse(Files.exists(lock()));
    }

    @Test
    void aHiddenComponentOfAReleasedResponseKeepsItsBytesOrIsNoLongerSent() throws Exception {
        String response = "@KafkaMessage(apiKey = 1100, name = \"OrderResponse\")"
                + " public record Order(String id, %s int qty) { %s }";
        MessageCodec<Object> old = build(clean(), response.formatted("String hash,", ""));
        String hidden = "@JsonIgnore String hash,";

        List<String> edits = Page.code(error("HiddenField", clean(), response.formatted(hidden, "")));

        MessageCodec<Object> kept = build(clean(), response.formatted(edits.get(0) + " " + hidden, ""));
        assertEquals(create(old, "7", "SECRET", 3), pass(create(kept, "7", "SECRET", 3), kept, old));
        MessageCodec<Object> retired = build(clean(), response.formatted("", edits.get(1)));
        assertEquals(create(old, "7", "", 3), pass(create(retired, "7", 3), retired, old));
    }

    @Test
    void aNewResponseIsFirstAdvisedToOmitAHiddenComponentButARequestMayHaveOne() throws Exception {
        String message = "@KafkaMessage(apiKey = 1100, name = \"Order%s\") public record Order(User user) {"
                + " record User(@JsonIgnore String password) {} }";

        String error = error("HiddenField", clean(), message.formatted("Response"));

        assertTrue(error.contains("If it must not be sent, remove it from the record"), error);
        build(clean(), message.formatted("Request"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@JsonGetter(\"card\")", "@JsonProperty(\"card\")"})
    void textThatAnotherMethodSuppliesIsStoredOnlyIfConfirmed(String annotation) throws Exception {
        String event = "@KafkaEvent(byName = true) public record Order(%s String card) { " + annotation
                + " public String masked() { return \"*\"; } }";

        String error = error("MaskedText", clean(), event.formatted(""));

        assertTrue(error.contains("Jackson writes it with masked()"), error);
        build(clean(), event.formatted(Page.code(error).getLast()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "String card) { @JsonProperty(\"card\") public String card() { return card; } }",
                "String card) { @JsonProperty(\"lastDigits\") public String digits() { return card; } }",
                "long card) { @JsonGetter(\"card\") public String text() { return \"\" + card; } }"
            })
    void aMethodThatCannotMaskAStoredTextIsAccepted(String rest) throws Exception {
        build(clean(), "@KafkaEvent(byName = true) public record Order(" + rest);
    }

    @Test
    void oneLockedEventDecidesTheAdviceForASharedRecord() throws Exception {
        String events =
                "@KafkaEvent(byName = true) public record Order(User user) {} record User(%s String password) {}";
        build(clean(), events.formatted(""));

        String error = error(
                "HiddenField",
                clean(),
                "@KafkaEvent(byName = false) record Login(User user) {} " + events.formatted("@JsonIgnore"));

        assertEquals("@KafkaField", Page.code(error).get(0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@JsonSerialize(converter = Mask.class) String",
                "@JsonSerialize(using = Iso.class) java.util.Optional<String>",
                "@JsonSerialize(contentConverter = Mask.class) List<String>",
                "@Sensitive String",
                "@Sensitive Card",
                "MaskedCard"
            })
    void maskedTextIsStoredOnlyIfConfirmed(String type) throws Exception {
        String event = "@KafkaEvent(byName = true) public record Order(%s " + type + " card) {}";

        List<String> edits = Page.code(error("MaskedText", clean(), event.formatted("")));

        build(clean(), event.formatted(edits.get(edits.size() - 1)));
    }

    @Test
    void serializersThatOnlyFormatAreAccepted() throws Exception {
        build(clean(), """
                @KafkaEvent(byName = false) public record Order(
                        @JsonSerialize(using = Iso.class) Long id,
                        @JsonSerialize(using = Iso.class) java.time.Instant at,
                        @JsonSerialize(using = ToStringSerializer.class) String text) {}
                """);
    }

    @Test
    void anEventConfirmsTheHiddenFieldOfALibraryButNotItsOwn() throws Exception {
        Workspace library = withJackson(unlocked(NO_LOCK_FILE));
        assertCompiles(
                library,
                source("lib.User", "public record User(@com.fasterxml.jackson.annotation.JsonIgnore String hash) {}"));
        String event = " @KafkaEvent(byName = false) public record Order(lib.User user %s) {}";

        String edit = Page.code(error("HiddenField", clean().with(library), event.formatted("")))
                .get(0);

        error("HiddenField", clean().with(library), edit + event.formatted(", @JsonIgnore String pin"));
        build(clean().with(library), edit + event.formatted(""));
    }

    @Test
    void aSuppressionSurvivesABuildThatCompilesOnlyTheEvent() throws Exception {
        Workspace workspace = withJackson(clean());
        JavaFileObject event = source("shop.Order", "@KafkaEvent(byName = false) public record Order(Link link) {}");
        assertCompiles(workspace, event, source("shop.Link", """
                public class Link {
                    public String id;
                    @SuppressWarnings("wirecord") @com.fasterxml.jackson.annotation.JsonProperty transient String url;
                }
                """));

        assertCompiles(workspace, event);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransientPropertyCanBeStoredWithoutBreakingOldValues(boolean isByName) throws Exception {
        String event = "@KafkaEvent(dropsUnknownFields = true, byName = " + isByName + ") public class Order {"
                + " public String id = \"7\"; %s @JsonProperty String coupon; }";
        List<String> code = Page.code(error("ClassPropertyTransient", clean(), event.formatted("transient")));
        MessageCodec<Object> old = build(clean(), event.formatted(code.get(code.size() - 1) + " transient"));

        MessageCodec<Object> next = build(clean(), event.formatted(isByName ? "" : code.get(1)));

        assertEquals(
                "{\"id\":\"7\",\"coupon\":null}", new ObjectMapper().writeValueAsString(pass(create(old), old, next)));
    }

    @Test
    void renamingAFieldWithARetiredNameKeepsItsBytes() throws Exception {
        String event = "@KafkaEvent(byName = true) public record Order(@KafkaField(name = \"Quantity\") %s) {"
                + " @KafkaRetired record Retired(Integer qty) {} }";
        String error = error("RetiredNameReused", clean(), event.formatted("Long qty"));
        MessageCodec<Object> old =
                build(clean(), event.formatted(Page.code(error).get(0) + " Long qty"));

        MessageCodec<Object> renamed = build(
                clean(),
                event.formatted("Long "
                        + Page.matches("Rename the new field to (\\w+)", error).get(0)));

        assertEquals("Order[quantity=3]", pass(create(old, 3L), old, renamed).toString());
    }

    @Test
    void anEventOutsideAModuleNeedsTheOption() throws Exception {
        String event = "@KafkaEvent(byName = false) public record Order(String tenant) {}";

        String option = Page.code(error("EventWithoutLock", unlocked(NO_LOCK_FILE), event))
                .getFirst();

        build(unlocked(option.replace("<file>", lock().toString())), event);
        assertEquals(1, blocks().size());
    }

    @Test
    void noneNeedsNoFileWhateverTheModeIs() throws Exception {
        Workspace workspace = unlocked("-Awirecord.lock=none").withOption("-Awirecord.lock.mode=check");

        build(workspace, "@KafkaEvent(byName = false) public record Order(int qty) {}");

        assertFalse(Files.exists(Path.of("none")));
    }

    @Test
    void testSourcesAndCopiesNeedNoLock() throws Exception {
        Path schemas = folder.resolve("schemas");
        Workspace tests = new Workspace(Files.createDirectory(folder.resolve("test-classes"))).withOption(NO_LOCK_FILE);
        build(tests, "@KafkaEvent(byName = false) public class Order { public int qty; }");
        build(clean("-Awirecord.export=" + schemas), "@KafkaEvent(byName = true) public record Order(int qty) {}");

        build(
                unlocked(NO_LOCK_FILE).withOption("-Awirecord.schemas=" + schemas),
                "@KafkaEvent(byName = true, copyOf = \"Order.json\") public record Order(int qty, dev.wirecord.type.TaggedFields unknown) {}");
    }

    @Test
    void anInheritedLockIsAnErrorOnlyForEvents() throws Exception {
        Workspace library = clean();
        assertCompiles(library, source("lib.Ping", "@KafkaEvent(byName = false) public record Ping(String id) {}"));

        error("LockNotApplied", clean().with(library), "@KafkaEvent(byName = false) public record Order(int qty) {}");
        assertNotes(List.of("[LockNotApplied]"), clean().with(library), order("0", "int qty", ""));
    }
}
