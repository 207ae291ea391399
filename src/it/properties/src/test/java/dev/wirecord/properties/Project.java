package dev.wirecord.properties;

import dev.wirecord.properties.ClassName.Location;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The files of a project, by their paths. The module {@link #APP} depends on {@link #LIBRARY}, which depends on {@link #BASE}.
 * Schemas are in {@link #SCHEMAS}, and the wire lock of the application is {@link #LOCK}.
 */
record Project(SortedMap<String, String> files) {

    static final String BASE = "base/";
    static final String LIBRARY = "library/";
    static final String APP = "app/";
    static final String SCHEMAS = "schemas/";
    static final String LOCK = "wire.lock";

    /** Reads a resource in which each file starts with a line {@code --- path}. */
    static Project read(String name) throws IOException {
        String text =
                Files.readString(Repository.path("src/it/properties/src/test/resources/projects/" + name + ".txt"));
        SortedMap<String, String> files = new TreeMap<>();
        for (String file : text.substring("--- ".length()).split("(?m)^--- ", -1)) {
            files.put(file.lines().findFirst().orElseThrow(), file.substring(file.indexOf('\n') + 1));
        }
        return new Project(files);
    }

    static Project of(Collection<DeclarationSource> sources) {
        SortedMap<String, String> files = new TreeMap<>();
        sources.forEach(source -> source.files()
                .forEach((name, text) -> files.put(
                        (name.location() == Location.LIBRARY ? LIBRARY : APP)
                                + name.canonicalName().replace('.', '/') + ".java",
                        text)));
        return new Project(files);
    }

    Project with(String path, String text) {
        return with(Map.of(path, text));
    }

    Project with(Map<String, String> others) {
        SortedMap<String, String> changed = new TreeMap<>(files);
        changed.putAll(others);
        return new Project(changed);
    }

    /** Returns the files that {@code other} lacks, or has with another text. */
    Project without(Project other) {
        SortedMap<String, String> changed = new TreeMap<>(files);
        changed.entrySet().removeAll(other.files.entrySet());
        return new Project(changed);
    }

    /** Returns the paths that start with a prefix. */
    List<String> paths(String prefix) {
        return files.keySet().stream().filter(path -> path.startsWith(prefix)).toList();
    }

    String text(String path) {
        return files.getOrDefault(path, "");
    }

    @Override
    public String toString() {
        return files.entrySet().stream()
                .map(file -> "--- " + file.getKey() + "\n" + file.getValue())
                .collect(Collectors.joining());
    }
}
