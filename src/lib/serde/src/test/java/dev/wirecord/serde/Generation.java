package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** Compiles and uses generations of a record, each with its own class loader, as successive releases have them. */
final class Generation {

    private Generation() {}

    /** Compiles a public record of the package {@code shop} into a new directory, and loads it. */
    static Class<?> compile(Path directory, String name, String declaration, String... options)
            throws IOException, ClassNotFoundException {
        String header = """
                package shop;

                import dev.wirecord.annotation.*;
                import dev.wirecord.type.*;
                import java.util.*;

                """;
        Path source = Files.writeString(Files.createDirectory(directory).resolve(name + ".java"), header + declaration);
        List<String> arguments = new ArrayList<>(List.of("-Awirecord.lock=none"));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("-processorpath", System.getProperty("java.class.path")));
        arguments.addAll(List.of("-d", directory.toString(), source.toString()));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}).loadClass("shop." + name);
    }

    static <T> T create(Class<T> type, Object... components) throws ReflectiveOperationException {
        return type.cast(type.getConstructors()[0].newInstance(components));
    }

    static Object get(Object value, String component) {
        try {
            return value.getClass().getMethod(component).invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(value.getClass() + " has no component " + component, e);
        }
    }
}
