package dev.wirecord.api;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.ref.Cleaner;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xerial.snappy.Snappy;

/** Shows that the check of {@link NativeImageTest} finds each kind of problem. */
class BuildTimeInitializationTest {

    record Limit(long bytes) {}

    static final class Harmless {
        static final Set<Limit> LIMITS = Set.of(new Limit(1), new Limit(2), new Limit(3), new Limit(4));
    }

    static final class WithThread {
        static final Cleaner CLEANER = Cleaner.create();
    }

    static final class WithRejectedObjects {
        static final Map<String, InetAddress> HOSTS = Map.of("local", InetAddress.getLoopbackAddress());
        static final Random RANDOM = new Random();
    }

    static final class WithMachineSize {
        static final List<Limit> LIMITS = List.of(new Limit(Runtime.getRuntime().maxMemory()));
        static final int[] STRIPES = new int[Runtime.getRuntime().availableProcessors()];
    }

    static final class WithJni {
        static final String VERSION = Snappy.getNativeLibraryVersion();
    }

    static final class Deferred {
        static final Random RANDOM = new Random();
    }

    static final class WithDeferred {
        static final String GENERATOR = Deferred.RANDOM.getClass().getName();
    }

    @Test
    void findsEachKindOfProblem(@TempDir Path directory) throws Exception {
        Set<String> classes =
                Stream.of(getClass().getDeclaredClasses()).map(Class::getName).collect(toSet());

        Set<String> problems = BuildTimeInitialization.problems(classes, Set.of(Deferred.class.getName()), directory);

        assertEquals(
                Set.of(
                        "WithThread starts a thread",
                        "WithRejectedObjects.HOSTS holds an instance of InetAddress",
                        "WithRejectedObjects.RANDOM holds an instance of Random",
                        "WithMachineSize.LIMITS depends on the build machine",
                        "WithMachineSize.STRIPES depends on the build machine",
                        "WithJni initializes org.xerial.snappy.Snappy",
                        "WithDeferred initializes Deferred"),
                problems.stream()
                        .map(problem -> problem.replace(getClass().getName() + "$", ""))
                        .collect(toSet()));
    }
}
