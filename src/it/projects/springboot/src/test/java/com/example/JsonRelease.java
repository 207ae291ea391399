package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import javax.tools.ToolProvider;

/** Loads the application as it was before the move: today's classes with the earlier records, and without Wirecord. */
final class JsonRelease extends URLClassLoader {

    private JsonRelease(Path records) throws IOException {
        super(
                new URL[] {
                    records.toUri().toURL(), Path.of("target/classes").toUri().toURL()
                },
                JsonRelease.class.getClassLoader());
    }

    static JsonRelease compile(Path directory) throws IOException {
        String sources = "src/json-release/java/com/example/";
        String[] arguments = {
            "-proc:none", "-d", directory.toString(), sources + "OrderEvent.java", sources + "Invoice.java"
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        return new JsonRelease(directory);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith("dev.wirecord.")) {
            throw new ClassNotFoundException(name);
        }
        if (!name.startsWith("com.example.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return Collections.enumeration(Collections.list(super.getResources(name)).stream()
                .filter(url -> !url.getPath().contains("/wirecord-json-"))
                .toList());
    }
}
