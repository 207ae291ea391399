package dev.wirecord.processor.declaration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.testing.compile.Compilation;
import com.google.testing.compile.Compiler;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Sources;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The field {@code key} gets an error exactly if Jackson omits its value, {@code SECRET}. */
@Tag("slow")
class JsonOmissionsTest {

    private static final String EVENT = "@KafkaEvent(byName = true)";

    private static final String HEADER = """
            import static com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility.*;
            import com.fasterxml.jackson.annotation.*;
            import com.fasterxml.jackson.databind.annotation.JsonSerialize;
            import java.lang.annotation.*;

            EVENT @SuppressWarnings("wirecord") record Holder(Event event) {}
            """;

    /**
     * Each line has the cause that the error names, or none, and the declarations. {@code ID} stands for a property that
     * Jackson writes, {@code KEY} for a field that starts as the secret, {@code GET} for its getter, and {@code NEW} for the
     * constructor that gives a record both values.
     */
    private static final String CASES = """
            @Transient | public class Event { ID KEY @java.beans.Transient public GET }
            @Transient | public class Event { ID KEY public GET @java.beans.Transient public void setKey(String key) {} }
            @Transient | public class Event implements I { ID KEY public GET } interface I { @java.beans.Transient String getKey(); }
            @Transient | public record Event(String id, @java.beans.Transient String key) { NEW }
            @Transient | public class Event { ID KEY @java.beans.Transient public GET @JsonProperty public void setKey(String key) {} }
            @Transient | public class Event { ID KEY @JsonProperty @java.beans.Transient public GET }
            none | public record Event(String id, @JsonProperty @java.beans.Transient String key) { NEW }
            none | public class Event { ID KEY @java.beans.Transient(false) public GET }
            none | public class Event { ID KEY @Transient public GET } @Retention(RetentionPolicy.RUNTIME) @interface Transient {}
            none | public class Event { ID @JsonProperty KEY @java.beans.Transient public GET }
            none | public class Event { ID KEY @JsonProperty public GET @java.beans.Transient public void setKey(String key) {} }
            @JsonBackReference | public class Event { ID @JsonBackReference public KEY }
            @JsonBackReference | public class Event { ID KEY public GET @JsonBackReference("false") public void setKey(String key) {} }
            @JsonBackReference | public record Event(String id, @JsonBackReference String key) { NEW }
            none | public class Event { ID @JsonManagedReference KEY }
            @JsonAutoDetect | @JsonAutoDetect(getterVisibility = NONE) public class Event { ID KEY public GET }
            @JsonAutoDetect | @JsonAutoDetect(fieldVisibility = NONE) public class Event { ID public KEY }
            @JsonAutoDetect | @JsonAutoDetect public class Event { ID KEY GET }
            @JsonAutoDetect | @JsonAutoDetect(fieldVisibility = PROTECTED_AND_PUBLIC) public class Event { ID KEY }
            @JsonAutoDetect | @JsonAutoDetect(fieldVisibility = NON_PRIVATE) public class Event { ID private KEY GET void setKey(String key) {} }
            @JsonAutoDetect | @JsonAutoDetect(getterVisibility = NONE) public class Event { ID KEY public GET @JsonProperty void setKey(String key) {} }
            it has no public getter | public class Event { ID KEY @JsonProperty void setKey(String key) {} }
            @JsonAutoDetect | @B public class Event { ID public KEY } BUNDLE @JsonAutoDetect(fieldVisibility = NONE) @interface B {}
            @JsonAutoDetect | public class Event extends S implements I { ID public KEY } @JsonAutoDetect class S {} @JsonAutoDetect(fieldVisibility = NONE) interface I {}
            @JsonAutoDetect | @JsonAutoDetect(getterVisibility = NONE) public record Event(@JsonProperty String id, String key) { NEW }
            none | @JsonAutoDetect(getterVisibility = NONE, fieldVisibility = ANY) public record Event(String id, String key) { NEW }
            none | @JsonAutoDetect(getterVisibility = NONE, fieldVisibility = ANY) public class Event { ID KEY public GET }
            none | @JsonAutoDetect(fieldVisibility = NONE) public record Event(String id, String key) { NEW }
            none | @JsonAutoDetect(fieldVisibility = NONE) public class Event { ID KEY public GET }
            none | @JsonAutoDetect(fieldVisibility = PROTECTED_AND_PUBLIC) public class Event { ID protected KEY }
            none | @JsonAutoDetect(getterVisibility = NON_PRIVATE) public class Event { ID KEY GET }
            none | @JsonAutoDetect(isGetterVisibility = NONE) public class Event { ID KEY public GET }
            none | @JsonAutoDetect(getterVisibility = NONE) public class Event { ID KEY @JsonProperty GET }
            none | @JsonAutoDetect public class Event extends S { ID public KEY } @JsonAutoDetect(fieldVisibility = NONE) class S {}
            @JsonValue on id | public class Event { @JsonValue ID public KEY }
            @JsonValue on id | public class Event { String id = "1"; public KEY @JsonValue String getId() { return id; } }
            @JsonValue on id | public record Event(@JsonValue String id, String key) { NEW }
            none | public class Event { @JsonValue(false) ID public KEY }
            none | public class Event { @KafkaField ID @JsonValue KEY }
            none | public class Event { ID public KEY @JsonValue String text() { return id + key; } }
            @JsonSerialize | @JsonSerialize(as = S.class) public class Event extends S { public KEY } class S { ID }
            @JsonSerialize | public class Event extends S { public KEY } @JsonSerialize(as = S.class) class S { ID }
            @JsonSerialize | @JsonSerialize(as = S.class) public class Event extends S { public GET } class S { ID KEY }
            @JsonSerialize | @JsonSerialize(as = I.class) public record Event(String id, String key) implements I { NEW } interface I { @JsonProperty String id(); }
            none | @JsonSerialize(as = S.class) public class Event extends S {} class S { ID public KEY }
            none | @JsonSerialize(as = I.class) public class Event implements I { KEY public GET } interface I { String getKey(); }
            none | public class Event implements I { ID public KEY } @JsonSerialize(as = Event.class) interface I {}
            @JsonSerialize on part | public class Event { @JsonSerialize(as = S.class) public P part = new P(); } final class P extends S { public KEY } class S { ID }
            @JsonSerialize on parts | public class Event { @JsonSerialize(contentAs = S.class) public List<P> parts = List.of(new P()); } final class P extends S { public KEY } class S { ID }
            none | public class Event { @JsonSerialize(as = P.class) public P part = new P(); } final class P { public KEY }
            @JsonSerializeAs | @JsonSerializeAs(S.class) public class Event extends S { public KEY } class S { ID }
            @JsonSerializeAs | public class Event extends S { public KEY } @JsonSerializeAs(S.class) class S { ID }
            @JsonSerializeAs | @JsonSerialize @JsonSerializeAs(I.class) public record Event(String id, String key) implements I { NEW } interface I { @JsonProperty String id(); }
            none | @JsonSerializeAs(S.class) public class Event extends S {} class S { ID public KEY }
            @JsonSerializeAs on part | public class Event { @JsonSerializeAs(S.class) public P part = new P(); } final class P extends S { public KEY } class S { ID }
            @JsonSerializeAs on parts | public class Event { @JsonSerializeAs(content = S.class) public List<P> parts = List.of(new P()); } final class P extends S { public KEY } class S { ID }
            none | public class Event { ID @JsonSerializeAs(String.class) KEY }
            @JsonIgnoreType | public record Event(String id, T key) { public Event() { this("1", new T("SECRET")); } } record T(String text) implements I {} @JsonIgnoreType interface I {}
            @JsonIgnoreType | public record Event(String id, T key) { public Event() { this("1", new T()); } } final class T extends S {} @JsonIgnoreType class S { public String text = "SECRET"; }
            none | public record Event(String id, T key) { public Event() { this("1", new T("SECRET")); } } @JsonIgnoreType(false) record T(String text) implements I {} @JsonIgnoreType interface I {}
            none | public class Event { ID public T key = new T(); } final class T extends S implements I { public String text = "SECRET"; } @JsonIgnoreType class S {} @JsonIgnoreType(false) interface I {}
            """;

    @TestFactory
    Stream<DynamicTest> theErrorAgreesWithJackson() {
        List<String[]> cases =
                CASES.lines().map(line -> line.split(" \\| ", -1)).toList();
        Compilation compilation = compile(IntStream.range(0, cases.size())
                .mapToObj(i -> source(i, EVENT, cases.get(i)[1]))
                .toList());
        CompiledCode code = CompiledCode.of(compile(IntStream.range(0, cases.size())
                .mapToObj(i -> source(i, "", cases.get(i)[1]))
                .toList()));
        return IntStream.range(0, cases.size())
                .mapToObj(i -> dynamicTest(cases.get(i)[1], () -> {
                    String cause = cases.get(i)[0];
                    String json = json(code.newInstance("case" + i + ".Event"));

                    assertEquals(cause.equals("none"), json.contains("SECRET"), json);
                    assertEquals(cause.equals("none") ? List.of() : List.of("key: " + cause), errors(compilation, i));
                }));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            transient | false
            @KafkaField | true
            """)
    void bothWaysOfTheAdviceRemoveTheError(String edit, boolean isStored) {
        List<String> classes = CASES.lines()
                .filter(line -> !line.startsWith("none") && !line.contains(" record ") && !line.contains(" on part"))
                .map(line -> line.split(" \\| ", -1)[1].replace("KEY", edit + " KEY"))
                .toList();

        Compilation compilation = compile(IntStream.range(0, classes.size())
                .mapToObj(i -> source(i, EVENT, classes.get(i)))
                .toList());

        assertEquals(List.of(), compilation.diagnostics());
        assertEquals(
                List.of(isStored),
                CompiledCode.of(compilation).codecs().stream()
                        .map(codec -> codec.schema().fields().get(0).struct().fields().stream()
                                .anyMatch(field -> field.name().equals("Key")))
                        .distinct()
                        .toList());
    }

    private static JavaFileObject source(int index, String annotation, String declarations) {
        return Sources.source(
                "case" + index + ".Event",
                HEADER.replace("EVENT", annotation).replace("Holder", "Holder" + index)
                        + declarations
                                .replaceAll("\\bID\\b", "@JsonProperty String id = \"1\";")
                                .replace("KEY", "String key = \"SECRET\";")
                                .replace("GET", "String getKey() { return key; }")
                                .replace("NEW", "public Event() { this(\"1\", \"SECRET\"); }")
                                .replace("BUNDLE", "@Retention(RetentionPolicy.RUNTIME) @JacksonAnnotationsInside"));
    }

    /** Compiles against the class path of the tests, which has Jackson. */
    private static Compilation compile(List<JavaFileObject> sources) {
        return Compiler.javac()
                .withProcessors(Compilations.processors())
                .withOptions(Compilations.NO_LOCK, "-Xmaxerrs", "1000")
                .compile(sources);
    }

    private static String json(Object event) throws JsonProcessingException {
        return new ObjectMapper().writeValueAsString(event);
    }

    /** Returns the field and the cause of each error about a case. */
    private static List<String> errors(Compilation compilation, int index) {
        return compilation.errors().stream()
                .filter(error -> error.getSource().getName().startsWith("case" + index + "/"))
                .map(error -> error.getMessage(Locale.ROOT)
                        .replaceFirst("(?s)\\[\\w+] (\\w+) of .* omits it because (?:of )?(.*?)\\.\\s.*", "$1: $2"))
                .toList();
    }
}
