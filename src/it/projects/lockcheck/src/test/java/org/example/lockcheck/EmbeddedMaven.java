package org.example.lockcheck;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/** Runs the Maven of this build in the test's JVM, where Maven and javac are loaded and compiled only once. */
final class EmbeddedMaven {

    static final Path HOME = Path.of(System.getProperty("maven.home"));

    /** Selects the local repository that has this build's jars. */
    static final List<String> OPTIONS = List.of(
            "-B",
            "-ntp",
            "-s",
            System.getProperty("maven.settings"),
            "-Dmaven.repo.local=" + System.getProperty("maven.repo.local"));

    private static final Object CLI = load();

    private EmbeddedMaven() {}

    /** Runs a build, and returns its exit status. */
    static synchronized int run(Path directory, List<String> arguments, PrintStream output)
            throws ReflectiveOperationException {
        String[] command = Stream.concat(OPTIONS.stream(), arguments.stream()).toArray(String[]::new);
        Properties properties = (Properties) System.getProperties().clone();
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try {
            System.setProperty("maven.multiModuleProjectDirectory", directory.toString());
            Thread.currentThread().setContextClassLoader(CLI.getClass().getClassLoader());
            return (int) CLI.getClass()
                    .getMethod("doMain", String[].class, String.class, PrintStream.class, PrintStream.class)
                    .invoke(CLI, command, directory.toString(), output, output);
        } finally {
            // Maven copies its -D options to the system properties.
            System.setProperties(properties);
            Thread.currentThread().setContextClassLoader(loader);
        }
    }

    /** Loads Maven as its launcher does. */
    private static Object load() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(HOME.resolve("boot"), "plexus-classworlds*.jar");
                InputStream configuration = Files.newInputStream(HOME.resolve("bin/m2.conf"))) {
            URL[] path = {jars.iterator().next().toUri().toURL()};
            ClassLoader boot = new URLClassLoader(path, ClassLoader.getPlatformClassLoader());
            Thread.currentThread().setContextClassLoader(boot);
            Class<?> type = boot.loadClass("org.codehaus.plexus.classworlds.launcher.Launcher");
            Object launcher = type.getConstructor().newInstance();
            type.getMethod("configure", InputStream.class).invoke(launcher, configuration);
            Object world = type.getMethod("getWorld").invoke(launcher);
            Class<?> cli = (Class<?>) type.getMethod("getMainClass").invoke(launcher);
            return cli.getConstructor(world.getClass()).newInstance(world);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load Maven from " + HOME, e);
        } finally {
            Thread.currentThread().setContextClassLoader(loader);
        }
    }
}
