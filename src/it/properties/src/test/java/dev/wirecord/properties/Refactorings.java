package dev.wirecord.properties;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A project with requests and an event, which is edited as in an IDE. */
final class Refactorings {

    /** An edit of a random request, unless its name says otherwise. */
    enum Refactoring {
        SWAP_NESTED_COMPONENTS,
        RAISE_VERSION_CONSTANT,
        /** Keeps the API key, until {@link Refactorings#finish}. */
        COPY,
        RENAME,
        MOVE_TO_PACKAGE,
        MOVE_TO_MODULE,
        DELETE,
        /** Keeps a use of the request, until {@link Refactorings#finish}. */
        DELETE_WHILE_USED
    }

    private final Case each;
    /** The API key of each request, by its qualified name. */
    private final SortedMap<String, Integer> requests = new TreeMap<>();

    private final SortedMap<String, Integer> moved = new TreeMap<>();
    /** The message names of the renamed requests, by API key, which the lock requires them to keep. */
    private final SortedMap<Integer, String> keptNames = new TreeMap<>();

    private final List<String> removed = new ArrayList<>();
    private final List<String> addressComponents = new ArrayList<>(List.of("String street", "String city"));
    private String used = "Object";
    private String copy = "";
    private int highestVersion;
    private int lastNumber = 1000;

    Refactorings(Case each) {
        this.each = each;
        for (int i = 0; i < 4; i++) {
            requests.put(newName(), ++lastNumber);
        }
    }

    /** Returns a name with a random position, because the first message names the provider. */
    private String newName() {
        return "shop." + each.of(List.of("Add", "Get", "Put")) + ++lastNumber + "Request";
    }

    void apply(Refactoring refactoring) {
        String name = each.oneIn(2) ? requests.firstKey() : each.of(List.copyOf(requests.keySet()));
        switch (refactoring) {
            case SWAP_NESTED_COMPONENTS -> Collections.reverse(addressComponents);
            case RAISE_VERSION_CONSTANT -> highestVersion++;
            case COPY -> {
                copy = newName();
                requests.put(copy, requests.get(name));
            }
            case RENAME -> {
                int key = requests.remove(name);
                keptNames.putIfAbsent(key, name.substring(name.lastIndexOf('.') + 1));
                requests.put(newName(), key);
            }
            case MOVE_TO_PACKAGE -> requests.put("moved." + name, requests.remove(name));
            case MOVE_TO_MODULE -> {
                moved.put(name, remove(name));
                used = name;
            }
            case DELETE -> remove(name);
            case DELETE_WHILE_USED -> {
                remove(name);
                used = name;
            }
        }
    }

    private int remove(String name) {
        removed.add(name);
        return requests.remove(name);
    }

    /** Corrects what keeps the last refactoring from compiling. */
    void finish() {
        requests.replace(copy, ++lastNumber);
        copy = "";
        used = "Object";
    }

    /** Returns the files, and the lock without the blocks of removed requests, as its diagnostics advise. */
    Project project(String lock) {
        SortedMap<String, String> files = new TreeMap<>();
        requests.forEach((name, key) -> files.putAll(request(Project.APP, name, key)));
        moved.forEach((name, key) -> files.putAll(request(Project.LIBRARY, name, key)));
        files.putAll(source(Project.APP, "store.Handler", "class # { " + used + " last; }"));
        files.putAll(source(Project.APP, "store.Range", "interface # { String ALL = \"0-" + highestVersion + "\"; }"));
        files.putAll(source(
                Project.APP,
                "store.Stock",
                "@KafkaMessage(type = MessageType.DATA, versions = Range.ALL) record #(int count) {}"));
        files.putAll(source(Project.APP, "store.Address", "record #(" + String.join(", ", addressComponents) + ") {}"));
        files.putAll(source(Project.APP, "store.Order", "@KafkaEvent(byName = true) record #(Address address) {}"));
        String rest = lock;
        for (String name : removed) {
            rest = rest.replaceFirst("(?m)\n^" + Pattern.quote(name) + ":.*\n(?: .*\n)*", "");
        }
        return new Project(files).with(Project.LOCK, rest);
    }

    private Map<String, String> request(String module, String name, int key) {
        String stated = keptNames.containsKey(key) ? ", name = \"" + keptNames.get(key) + '"' : "";
        return source(
                module,
                name,
                "@KafkaMessage(apiKey = " + key + stated
                        + ", type = MessageType.REQUEST, versions = \"0\") public record #(int id) {}");
    }

    /** Returns the path and text of a type. A {@code #} in the declaration stands for its name. */
    private static Map<String, String> source(String module, String name, String declaration) {
        int dot = name.lastIndexOf('.');
        return Map.of(
                module + name.replace('.', '/') + ".java",
                "package " + name.substring(0, dot) + "; import dev.wirecord.annotation.*;\n"
                        + declaration.replace("#", name.substring(dot + 1)) + "\n");
    }
}
