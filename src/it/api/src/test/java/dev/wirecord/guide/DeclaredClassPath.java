package dev.wirecord.guide;

import static java.util.stream.Collectors.joining;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.File;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reduces the class path of these tests to what Maven would give the main sources of a pom. */
final class DeclaredClassPath {

    private static final String OURS = "wirecord-";

    private DeclaredClassPath() {}

    static String of(String pom) {
        Set<String> artifacts = new HashSet<>();
        collect(pom, /* isDirect= */ true, artifacts);
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> artifacts.stream().anyMatch(artifact -> belongsTo(Path.of(entry), artifact)))
                .collect(joining(File.pathSeparator));
    }

    private static void collect(String pom, boolean isDirect, Set<String> artifacts) {
        for (String dependency : Page.matches("(?s)<dependency>(.*?)</dependency>", pom)) {
            String artifact = Page.matches("<artifactId>(.*?)<", dependency).get(0);
            boolean isVisible = !dependency.contains(">test<")
                    && (isDirect || !(dependency.contains(">provided<") || dependency.contains("<optional>")));
            if (isVisible && artifacts.add(artifact)) {
                module(artifact).ifPresent(module -> collect(Repository.read(module + "/pom.xml"), false, artifacts));
            }
        }
    }

    private static boolean belongsTo(Path entry, String artifact) {
        // The poms of other libraries are not read, so all of Netty's modules count as one.
        String prefix = artifact.startsWith("netty-") ? "netty-" : artifact + "-";
        return String.valueOf(entry.getFileName()).startsWith(prefix)
                || module(artifact)
                        .filter(module -> entry.endsWith(module + "/target/classes"))
                        .isPresent();
    }

    private static Optional<String> module(String artifact) {
        return Stream.of("", "src/lib/")
                .filter(parent -> artifact.startsWith(OURS))
                .map(parent -> parent + artifact.substring(OURS.length()))
                .filter(directory -> Repository.path(directory).toFile().isDirectory())
                .findFirst();
    }
}
