package dev.wirecord.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.MessageCodec;
import java.io.File;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records in a named module that is not open, whose class loader is not the thread's context class loader. */
class NamedModuleTest {

    private static final String SOURCE = """
            package shop;
            import dev.wirecord.annotation.*;
            public class Messages {
                @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
                VISIBILITY record Correct(byte[] key, @KafkaField(tag = 0, versions = "1+") double ratio) {}
                @KafkaMessage(type = MessageType.DATA, versions = "0")
                VISIBILITY record Growing(String path) {
                    public Growing { path += "/"; }
                }
                @KafkaMessage(type = MessageType.DATA, versions = "0")
                VISIBILITY record Clamped(int count) {
                    public int count() { return Math.max(0, count); }
                }
                public static void check(String name) throws Exception {
                    dev.wirecord.testing.RoundTrip.check(Class.forName("shop.Messages$" + name));
                }
            }
            """;

    private static final String MODULE = """
            module shop {
                requires dev.wirecord.testing;
                requires static dev.wirecord.annotation;
                exports shop;
                provides dev.wirecord.codec.CodecProvider with shop.Codecs;
            }
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"public", ""})
    @Tag("slow")
    void checksWithoutDeepReflection(String visibility) throws Exception {
        Method check = compile(visibility).loadClass("shop.Messages").getMethod("check", String.class);

        check.invoke(null, "Correct");
        assertFails(check, "Growing", "field:    path");
        assertFails(check, "Clamped", "actual:   Clamped[count=0]");
    }

    private static void assertFails(Method check, String record, String text) {
        Throwable failure = assertThrows(InvocationTargetException.class, () -> check.invoke(null, record))
                .getCause();
        assertTrue(failure.getMessage().contains(text), failure::toString);
    }

    private ClassLoader compile(String visibility) throws Exception {
        Path classes = directory.resolve("classes");
        Path[] modules = {location(RoundTrip.class), location(MessageCodec.class), location(KafkaMessage.class)};
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-d",
                        classes.toString(),
                        "--module-path="
                                + Stream.of(modules)
                                        .map(Path::toString)
                                        .collect(Collectors.joining(File.pathSeparator)),
                        "--processor-path=" + System.getProperty("java.class.path"),
                        "-Awirecord.provider=shop.Codecs",
                        Files.writeString(directory.resolve("module-info.java"), MODULE)
                                .toString(),
                        Files.writeString(directory.resolve("Messages.java"), SOURCE.replace("VISIBILITY", visibility))
                                .toString());
        assertEquals(0, status);
        Configuration graph = ModuleLayer.boot()
                .configuration()
                .resolve(ModuleFinder.of(modules), ModuleFinder.of(classes), Set.of("shop"));
        return ModuleLayer.boot()
                .defineModulesWithManyLoaders(graph, ClassLoader.getPlatformClassLoader())
                .findLoader("shop");
    }

    private static Path location(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
