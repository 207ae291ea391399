package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** A source file that the real processor has compiled and exported, outside the test class path. */
record CompiledProject(Path classes, Path schemas) {

    /** Compiles the source of a top-level class into a directory. */
    static CompiledProject compile(Path directory, String className, String source) throws IOException {
        CompiledProject project = new CompiledProject(
                Files.createDirectories(directory.resolve("classes")), directory.resolve("schemas"));
        String[] arguments = {
            "-encoding",
            "UTF-8",
            "-processorpath",
            System.getProperty("java.class.path"),
            "-Awirecord.lock=none",
            "-Awirecord.export=" + project.schemas,
            "-d",
            project.classes.toString(),
            Files.writeString(directory.resolve(className + ".java"), source).toString()
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
        return project;
    }

    /** Returns {@code --class-path} or {@code --schemas} with this project as its value. */
    String option(String name) {
        return name + "=" + (name.equals("--schemas") ? schemas : classes);
    }
}
