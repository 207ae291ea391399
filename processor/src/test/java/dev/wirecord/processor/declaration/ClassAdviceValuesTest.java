package dev.wirecord.processor.declaration;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.testing.compile.Compilation;
import com.google.testing.compile.Compiler;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.support.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pastes the advice for a field of a class, and checks what the codec, Jackson and Java serialization then write. */
@Tag("slow")
class ClassAdviceValuesTest {

    private static final String PASSWORD = """
            private String password = "SECRET";
            public void setPassword(String value) { password = value; }
            """;

    private final ObjectMapper mapper = new ObjectMapper();

    @ParameterizedTest
    @ValueSource(strings = {"", "private String getPassword() { return password; }"})
    void advisedGetterKeepsAWriteOnlyFieldOutOfJson(String existing) throws IOException {
        String getter = advisedGetter(text(compile(PASSWORD + existing)));

        String members = PASSWORD + existing + getter + " { return password; }";
        assertThat(compile(members)).hadErrorContaining("[HiddenField] password");
        Compilation advised = compile("@KafkaField " + members);

        assertEquals("{\"name\":\"ann\"}", json(advised));
        assertTrue(stored(advised).contains("SECRET"));
    }

    @ParameterizedTest
    @CsvSource({"notify, notify", "isOpen, open"})
    void adviceSaysIfJacksonWritesTheOnlyPossibleGetter(String field, String property) throws IOException {
        String members =
                "private final boolean %1$s; public User() { this(true); } public User(boolean %1$s) { this.%1$s = %1$s; }"
                        .formatted(field);
        String error = text(compile(members));

        Compilation advised = compile(members + advisedGetter(error) + " { return " + field + "; }");

        assertTrue(error.contains("whose value Jackson then writes too"), error);
        assertTrue(json(advised).contains("\"" + property + "\":true"), json(advised));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ClassFieldUnreadable | private
            TaggedNever          | @KafkaField(versions = "none") public
            """)
    void adviceToOmitAFieldNamesWhatTransientAlsoHides(String id, String modifiers) throws IOException {
        String field = modifiers + " String hash = \"SECRET\";";

        String advice = text(compile(field));

        assertTrue(
                advice.matches("(?s).*\\[" + id
                        + "][^\\[]* use a class without it, or make it transient, [^.]*Java serialization.*"),
                advice);
        Compilation separate = compileFile(
                "@KafkaEvent(byName = true) public record Login(String name) { public Login() { this(\"ann\"); } }\n"
                        + user(field));
        assertEquals("", text(separate));
        assertTrue(serialized(separate).contains("SECRET"));

        Compilation hidden =
                compile(field.replaceFirst("@KafkaField\\(.*?\\)", "").replace("String", "transient String"));
        assertEquals("", text(hidden));
        assertTrue(stored(hidden).contains("ann"));
        assertFalse(stored(hidden).contains("SECRET"));
        assertFalse(serialized(hidden).contains("SECRET"));
        assertFalse(json(hidden).contains("SECRET"));
    }

    @Test
    void transientPropertyKeepsItsJson() throws IOException {
        String members = """
                %s private transient String link = "URL";
                public String getLink() { return link; }
                public void setLink(String value) { link = value; }
                """;
        List<String> code = Page.code(text(compile(members.formatted(""))));

        Compilation advised = compile(members.formatted(code.get(code.size() - 1)));

        assertEquals("", text(advised));
        assertEquals("{\"name\":\"ann\",\"link\":\"URL\"}", json(advised));
        assertFalse(stored(advised).contains("URL"));
    }

    @Test
    void derivedPropertyKeepsItsJsonIfItsSetterIsRenamed() throws IOException {
        String members = "public String getLabel() { return name + \"!\"; } %s(String value) {}";
        List<String> code = Page.code(text(compile(members.formatted("public void setLabel"))));

        Compilation renamed = compile(members.formatted(code.get(0) + "(\"label\") public void parseLabel"));

        String json = "{\"name\":\"ann\",\"label\":\"ann!\"}";
        Object read = mapper.readValue(json, newUser(renamed).getClass());
        assertEquals(json, mapper.writeValueAsString(read));
        assertEquals("", text(renamed));
    }

    private static String advisedGetter(String error) {
        return Page.matches("Add the getter `(.+?)`", error).get(0);
    }

    private static String user(String members) {
        return "public static class User implements java.io.Serializable { public String name = \"ann\"; " + members
                + " }";
    }

    private static Compilation compile(String members) {
        return compileFile("@KafkaEvent(byName = true) " + user(members));
    }

    /** Compiles against the class path of the tests, which has Jackson. */
    private static Compilation compileFile(String declarations) {
        return Compiler.javac()
                .withProcessors(Compilations.processors())
                .withOptions(Compilations.NO_LOCK)
                .compile(Sources.source(
                        "shop.Api",
                        "import com.fasterxml.jackson.annotation.*; public class Api { " + declarations + " }"));
    }

    private static String text(Compilation compilation) {
        return compilation.diagnostics().stream()
                .map(diagnostic -> diagnostic.getMessage(Locale.ROOT))
                .collect(Collectors.joining("\n"));
    }

    private static Object newUser(Compilation compilation) {
        return CompiledCode.of(compilation).newInstance("shop.Api$User");
    }

    private String json(Compilation compilation) throws IOException {
        return mapper.writeValueAsString(newUser(compilation));
    }

    private static String serialized(Compilation compilation) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(newUser(compilation));
        }
        return bytes.toString(ISO_8859_1);
    }

    private static String stored(Compilation compilation) {
        CompiledCode code = CompiledCode.of(compilation);
        return encode(code.codecs().get(0), code.newInstance("shop.Api$User"));
    }

    private static <T> String encode(MessageCodec<T> codec, Object user) {
        return new String(codec.encodeWithVersion(codec.recordType().cast(user), 1), ISO_8859_1);
    }
}
