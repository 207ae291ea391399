package dev.wirecord.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.JdkCommand;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Finds the classes that must not be initialized while a native image is built. It initializes them in two child JVMs with
 * different heap sizes and CPU counts, and inspects their static fields. A deferred class is one that the image initializes at
 * run time.
 */
final class BuildTimeInitialization {

    private static final String PROBLEM = "problem ";
    private static final String STATE = "state ";

    /** The builder rejects an image whose heap has an instance of one of these. */
    private static final List<Class<?>> REJECTED_TYPES =
            List.of(InetAddress.class, InetSocketAddress.class, Random.class);

    /**
     * The classes that load the JNI libraries of snappy and zstd. An image does not keep a library that its builder has loaded.
     * lz4-java is not listed, because it uses its Java code outside the system class loader, as in the builder.
     */
    private static final List<String> JNI_LOADERS =
            List.of("org.xerial.snappy.Snappy", "com.github.luben.zstd.util.Native");

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<String> report = new ArrayList<>();

    private BuildTimeInitialization() {}

    /** Returns one sentence for each problem that the classes would cause, if all but the deferred ones were initialized. */
    static Set<String> problems(Set<String> classes, Set<String> deferred, Path directory)
            throws IOException, InterruptedException {
        Files.write(directory.resolve("classes"), new TreeSet<>(classes));
        Files.write(directory.resolve("deferred"), deferred);
        List<String> small = runChild(directory, "-Xmx128m", "-XX:ActiveProcessorCount=1");
        Set<String> large = Set.copyOf(runChild(directory, "-Xmx1g", "-XX:ActiveProcessorCount=16"));

        Set<String> problems = new TreeSet<>();
        for (String line : small) {
            if (line.startsWith(PROBLEM)) {
                problems.add(line.substring(PROBLEM.length()));
            } else if (!large.contains(line)) {
                problems.add(line.substring(STATE.length(), line.indexOf('=')) + " depends on the build machine");
            }
        }
        return problems;
    }

    private static List<String> runChild(Path directory, String heap, String cpus)
            throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(JdkCommand.java(
                        heap,
                        cpus,
                        "-XX:+UseSerialGC",
                        "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                        BuildTimeInitialization.class.getName(),
                        directory.toString()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process child = builder.start();
        try {
            assertTrue(child.waitFor(2, TimeUnit.MINUTES), "the child JVM timed out");
        } finally {
            child.destroyForcibly();
        }
        assertEquals(0, child.exitValue(), new String(Files.readAllBytes(log), UTF_8));
        return Files.readAllLines(directory.resolve("report"));
    }

    /** Runs in the child JVM. The argument is the directory that has the lists of classes, and gets the report. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        Path directory = Path.of(args[0]);
        BuildTimeInitialization run = new BuildTimeInitialization();
        run.initialize(
                Files.readAllLines(directory.resolve("classes")), Files.readAllLines(directory.resolve("deferred")));
        Files.write(directory.resolve("report"), run.report);
        // A static initializer may have started a thread that is not a daemon.
        System.exit(0);
    }

    private void initialize(List<String> classes, List<String> deferred) throws ReflectiveOperationException {
        List<Class<?>> forbidden = new ArrayList<>();
        for (List<String> names : List.of(deferred, JNI_LOADERS)) {
            for (String name : names) {
                forbidden.add(Class.forName(name, false, getClass().getClassLoader()));
            }
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (String name : classes) {
            if (deferred.contains(name)) {
                continue;
            }
            Class<?> type = Class.forName(name, false, getClass().getClassLoader());
            initializeForeignSuperclass(type);
            long started = threads.getTotalStartedThreadCount();
            Class.forName(name);
            if (threads.getTotalStartedThreadCount() > started) {
                report.add(PROBLEM + name + " starts a thread");
            }
            for (Class<?> other : List.copyOf(forbidden)) {
                if (isInitialized(other)) {
                    report.add(PROBLEM + name + " initializes " + other.getName());
                    forbidden.remove(other);
                }
            }
            inspectStaticFields(type);
        }
    }

    /**
     * Initializes a superclass from another library in advance, so that its threads are not reported. That library's own
     * metadata defers it and its subclasses, as Netty's does for its buffers.
     */
    private static void initializeForeignSuperclass(Class<?> type) throws ClassNotFoundException {
        Class<?> superclass = type;
        while (superclass != null && isWirecord(superclass)) {
            superclass = superclass.getSuperclass();
        }
        if (superclass != null) {
            Class.forName(superclass.getName());
        }
    }

    private static boolean isWirecord(Class<?> type) {
        return type.getName().startsWith("dev.wirecord.");
    }

    /** Calls an internal method, because the JDK has no public one that leaves the class uninitialized. */
    private static boolean isInitialized(Class<?> type) throws ReflectiveOperationException {
        Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
        Object instance = unsafe.getMethod("getUnsafe").invoke(null);
        return !(Boolean) unsafe.getMethod("shouldBeInitialized", Class.class).invoke(instance, type);
    }

    private void inspectStaticFields(Class<?> type) throws IllegalAccessException {
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                String name = type.getName() + "." + field.getName();
                List<String> values = new ArrayList<>();
                inspect(field.get(null), name, values);
                // The iteration order of Set.of and Map.of differs between JVMs.
                Collections.sort(values);
                report.add(STATE + name + "=" + values);
            }
        }
    }

    /** Collects the numbers, booleans and array lengths that a value holds through collections and Wirecord's own objects. */
    private void inspect(Object value, String field, List<String> values) throws IllegalAccessException {
        if (value instanceof Number || value instanceof Boolean) {
            values.add(value.toString());
            return;
        }
        if (value == null || !visited.add(value)) {
            return;
        }
        for (Class<?> rejected : REJECTED_TYPES) {
            if (rejected.isInstance(value)) {
                report.add(PROBLEM + field + " holds an instance of " + rejected.getSimpleName());
            }
        }
        if (value.getClass().isArray()) {
            values.add("length " + Array.getLength(value));
        }
        for (Object part : parts(value)) {
            inspect(part, field, values);
        }
    }

    private static List<Object> parts(Object value) throws IllegalAccessException {
        List<Object> parts = new ArrayList<>();
        if (value instanceof Object[] array) {
            parts.addAll(Arrays.asList(array));
        } else if (value instanceof Collection<?> collection) {
            parts.addAll(collection);
        } else if (value instanceof Map<?, ?> map) {
            parts.addAll(map.keySet());
            parts.addAll(map.values());
        }
        for (Class<?> type = value.getClass(); isWirecord(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    parts.add(field.get(value));
                }
            }
        }
        return parts;
    }
}
