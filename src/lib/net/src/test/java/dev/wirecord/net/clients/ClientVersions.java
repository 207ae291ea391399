package dev.wirecord.net.clients;

import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs {@link Programs} with Kafka's clients of the tests' class path, or with those of 3.9 or 2.3. */
public final class ClientVersions {

    private ClientVersions() {}

    /** Returns the test class path with kafka-clients 3.9 first. */
    public static URLClassLoader olderClients() throws Exception {
        return withClients(System.getProperty("older-clients"));
    }

    /** Returns the test class path with kafka-clients 2.3 first. */
    public static URLClassLoader oldestClients() throws Exception {
        return withClients(System.getProperty("oldest-clients"));
    }

    private static URLClassLoader withClients(String jar) throws Exception {
        List<URL> urls = new ArrayList<>();
        urls.add(Path.of(jar).toUri().toURL());
        String path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        for (String entry : path.split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /**
     * Runs a program.
     *
     * @param programs the class that has it, as one of the class loaders knows it
     * @return what the program saw
     */
    public static String run(Class<?> programs, String program, String cluster, String topic) throws Exception {
        Thread current = Thread.currentThread();
        ClassLoader before = current.getContextClassLoader();
        current.setContextClassLoader(programs.getClassLoader());
        try {
            return (String)
                    programs.getMethod(program, String.class, String.class).invoke(null, cluster, topic);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(program + " failed at " + cluster, e.getCause());
        } finally {
            current.setContextClassLoader(before);
        }
    }
}
