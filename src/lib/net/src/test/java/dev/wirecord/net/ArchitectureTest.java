package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitectureTest {

    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?(dev\\.wirecord\\.net[a-z.]*)\\.[A-Z]");

    /** Which packages of this module each of them imports. */
    private static Map<String, Set<String>> arrows() throws IOException {
        Map<String, Set<String>> arrows = new TreeMap<>();
        try (Stream<Path> files = Files.walk(SOURCES.resolve("dev/wirecord/net"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                String owner = SOURCES.relativize(file.getParent()).toString().replace('/', '.');
                Set<String> imported = arrows.computeIfAbsent(owner, any -> new TreeSet<>());
                IMPORT.matcher(Files.readString(file)).results().forEach(found -> imported.add(found.group(1)));
                imported.remove(owner);
            }
        }
        return arrows;
    }

    @Test
    void arrowsGoOneWay() throws IOException {
        Map<String, Set<String>> left = arrows();
        assertTrue(left.size() > 1);
        List<String> ends;
        do {
            ends = left.entrySet().stream()
                    .filter(entry -> entry.getValue().isEmpty())
                    .map(Map.Entry::getKey)
                    .toList();
            left.keySet().removeAll(Set.copyOf(ends));
            for (Set<String> imports : left.values()) {
                imports.removeAll(Set.copyOf(ends));
            }
        } while (!ends.isEmpty());

        assertEquals(Map.of(), left, "These packages import each other");
    }

    @Test
    void theMockHasOneLockAndNeverWaits() throws IOException {
        assertEquals(Set.of("ClusterLock.java"), mockFilesWith("\\bsynchronized"));
        assertEquals(
                Set.of(),
                mockFilesWith(
                        "\\bvolatile\\b|concurrent\\.(locks|atomic|Concurrent|CopyOnWrite|\\w*Blocking|Synchronous|Semaphore|CountDownLatch|CyclicBarrier|Phaser)"));
        assertEquals(Set.of(), mockFilesWith("\\b(wait|sleep)\\(|\\.join\\(\\)"));
    }

    @Test
    void onlyTheClockRunsClusterCodeOnItsOwnThread() throws IOException {
        assertEquals(
                Set.of("Clock.java"),
                mockFilesWith(
                        "new Thread|Executors|java\\.util\\.Timer|(Async|orTimeout|OnTimeout|parallel|parallelStream)\\("));
    }

    /** Returns the names of the mock's source files that contain a pattern. */
    private static Set<String> mockFilesWith(String regex) throws IOException {
        Path net = SOURCES.resolve("dev/wirecord/net");
        Pattern pattern = Pattern.compile(regex);
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.walk(net)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString();
                boolean isMock = file.startsWith(net.resolve("mock")) || name.matches("(Mock|Broker).*");
                if (isMock && pattern.matcher(Files.readString(file)).find()) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    @Test
    void behavioursKnowNeitherSocketsNorRules() throws IOException {
        arrows().forEach((owner, imports) -> {
            if (owner.startsWith("dev.wirecord.net.mock")) {
                imports.removeIf(name -> name.startsWith("dev.wirecord.net.mock"));
                assertEquals(Set.of(), imports, owner);
            }
        });
    }

    @Test
    void theRootPackageHasOnlyPublicTypes() throws IOException {
        try (Stream<Path> files = Files.list(SOURCES.resolve("dev/wirecord/net"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertTrue(
                        file.endsWith("package-info.java")
                                || Files.readString(file).contains("\npublic "),
                        file.toString());
            }
        }
    }

    @Test
    void thePipelineUsesNoSockets() throws IOException {
        assertFalse(Objects.requireNonNull(arrows().get("dev.wirecord.net.internal.server"))
                .contains("dev.wirecord.net.internal.transport"));
        for (String name : List.of("Handler", "Request", "Response", "ClientSession", "RuleChain", "ResponseQueue")) {
            String source = Files.readString(SOURCES.resolve("dev/wirecord/net/internal/dispatch/" + name + ".java"));
            assertFalse(source.contains(".transport."), name);
        }
    }
}
