package dev.wirecord.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.Compiler;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Compilations;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import javax.annotation.processing.Filer;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.Processor;
import javax.lang.model.util.Elements;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unexpected exception is an error at the message, and inputs that are known to be invalid get ordinary errors. */
class InternalErrorsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "getDocComment,    shop.Order",
        "createSourceFile, shop.OrderCodec",
        "createSourceFile, shop.OrderBuilder",
        "createSourceFile, shop.OrderCodecProvider",
    })
    void anInjectedFaultIsReportedAtTheMessage(String method, String argument) {
        JavaFileObject order = message("shop.Order", "int id");
        List<Processor> processors = Compilations.processors().stream()
                .map(processor -> failing(Processor.class, processor, method, argument))
                .toList();

        Compilation compilation = Compiler.javac()
                .withProcessors(processors)
                .withClasspath(Compilations.classPath())
                .compile(message("shop.Ping", "int id"), order);

        assertThat(compilation).hadErrorCount(1);
        assertThat(compilation)
                .hadErrorContainingMatch("(?s)\\[InternalError] .* failed on shop.Order\\. Please report .*"
                        + "IllegalStateException: injected.*at dev.wirecord.processor")
                .inFile(order);
    }

    /** Wraps an object and the compiler's services that it gets or returns, so that one call throws. */
    private static <T> T failing(Class<T> type, Object target, String failingMethod, String argument) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            if (method.getName().equals(failingMethod) && args[0].toString().equals(argument)) {
                throw new IllegalStateException("injected");
            }
            if (method.getName().equals("init")) {
                args[0] = failing(ProcessingEnvironment.class, args[0], failingMethod, argument);
            }
            try {
                Object result = method.invoke(target, args);
                return Arrays.<Class<?>>asList(Filer.class, Elements.class).contains(method.getReturnType())
                        ? failing(method.getReturnType(), result, failingMethod, argument)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "@KafkaEvent(byName = false) record A(@KafkaField(name = \"\") java.util.Map<String, Long> x) {} | FieldName",
                "@KafkaEvent(byName = true) record A(@KafkaField(name = \"\") int x) {} | FieldName",
                "@KafkaEvent(byName = false, name = \"\") record A(java.math.BigDecimal x) {} | StructName",
                "@KafkaEvent(byName = false, name = \"A\\0\") record A(int x) {} | StructName",
                "@KafkaEvent(byName = false, versions = \"32767\") record A(int x) {} | MessageVersionsOpen",
                "@KafkaStruct record A(B b) { record B(Thread x) {} } | UnsupportedType",
                "@KafkaStruct record A(B b) { record B(@KafkaField(versions = \"x\") int x) {} } | VersionsUnreadable",
                "@KafkaStruct record A(B b) { record B(@KafkaField(defaultValue = \"x\") int x) {} } | DefaultUnreadable",
            })
    void anInvalidDeclarationGetsItsOwnError(String declaration, String id) {
        assertRejected(id, Compilations.compile(source("shop.A", declaration)));
    }

    @ParameterizedTest
    @CsvSource({
        "event,         Gone int8 1+ as enum,                                 LockFieldGone",
        "event,         Gone string 1+ as enum,                               LockFieldGone",
        "event-by-name, Gone int128 1+ tag 99999 nullable 1+ removed default null, LockUnreadable",
    })
    void anInvalidLockGetsItsOwnError(String kind, String line, String id) throws IOException {
        Path lock = Files.writeString(
                directory.resolve("wire.lock"),
                "format 4\n\nshop.A: " + kind + ", versions 1, flexible 0+\n  " + line + "\n");
        JavaFileObject event = source("shop.A", "@KafkaEvent(byName = " + !kind.equals("event") + ") record A() {}");

        assertRejected(id, Compilations.compile(List.of("-Awirecord.lock=" + lock), List.of(event)));
    }

    @Test
    void aNulInASchemasNameGetsItsOwnError() throws IOException {
        Files.writeString(directory.resolve("Gate.json"), """
            { "type": "data", "name": "Gate\\u0000", "validVersions": "0", "flexibleVersions": "none", "fields": [] }
            """);

        assertRejected("StructName", importSchemas("."));
        assertRejected("SchemaFolderMissing", importSchemas("a\\0"));
    }

    private Compilation importSchemas(String folder) {
        return Compilations.compile(
                List.of("-Awirecord.schemas=" + directory),
                List.of(JavaFileObjects.forSourceString(
                        "gate.package-info",
                        "@dev.wirecord.annotation.KafkaSchemas(folders = \"" + folder + "\") package gate;")));
    }

    private static void assertRejected(String id, Compilation compilation) {
        assertThat(compilation).hadErrorContaining("[" + id + "]");
        assertFalse(compilation.errors().toString().contains("[InternalError]"), compilation.errors()::toString);
    }
}
