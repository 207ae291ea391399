package dev.wirecord.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** One release of a job's classes, in a class loader of its own. */
record Generation(URLClassLoader loader) {

    private static final String IMPORTS = """
            import dev.wirecord.annotation.*;
            import dev.wirecord.flink.*;
            import dev.wirecord.type.*;
            import java.util.*;
            import org.apache.flink.api.common.eventtime.WatermarkStrategy;
            import org.apache.flink.api.common.serialization.SerializationSchema;
            import org.apache.flink.api.common.typeinfo.TypeInfo;
            import org.apache.flink.connector.base.DeliveryGuarantee;
            import org.apache.flink.connector.kafka.sink.*;
            import org.apache.flink.connector.kafka.source.KafkaSource;
            import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
            """;

    /** Compiles public types of the package {@code com.example} into a new directory. */
    static Generation compile(Path directory, String... declarations) throws IOException {
        Files.createDirectory(directory);
        List<String> arguments = new ArrayList<>(
                List.of("-processorpath", System.getProperty("java.class.path"), "-d", directory.toString()));
        arguments.add("-Awirecord.lock=none");
        for (String declaration : declarations) {
            Matcher name = Pattern.compile("public (?:record|class) (\\w+)").matcher(declaration);
            Path source =
                    directory.resolve(name.results().findFirst().orElseThrow().group(1) + ".java");
            arguments.add(Files.writeString(source, "package com.example;\n" + IMPORTS + declaration)
                    .toString());
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        return new Generation(new URLClassLoader(new URL[] {directory.toUri().toURL()}));
    }

    @SuppressWarnings("unchecked") // Generations share no type.
    Class<Object> type(String name) throws ClassNotFoundException {
        return (Class<Object>) loader.loadClass("com.example." + name);
    }

    Object create(String name, Object... components) throws ReflectiveOperationException {
        for (var constructor : type(name).getConstructors()) {
            if (constructor.getParameterCount() == components.length) {
                return constructor.newInstance(components);
            }
        }
        throw new NoSuchMethodException(name + " has no constructor for " + components.length + " components");
    }
}
