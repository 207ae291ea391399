package dev.wirecord.samples.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares api.md with the API descriptions in src/it/api, which ApiTest compares with the classes. */
class ApiPageTest {

    private static final List<String> CATEGORIES =
            List.of("Types for programs", "Types for tools", "Support for generated code");

    /** The exported top-level types, such as {@code codec.Api}. A nested type belongs to its enclosing type. */
    private final List<String> exported = Stream.of("annotations", "runtime")
            .map(module -> Repository.read("src/it/api/" + module + ".txt"))
            .flatMap(description -> Page.matches("(?m)^(?:[a-z]+ )+([a-z]+\\.\\w+)", description).stream())
            .distinct()
            .sorted()
            .toList();

    @Test
    void everyExportedTypeIsInExactlyOneCategory() {
        List<String> classified = new ArrayList<>();
        for (String category : CATEGORIES) {
            Page.read("reference/api.md").section(category).rows().forEach(row -> classified.addAll(types(row)));
        }

        assertEquals(
                List.of(),
                exported.stream().filter(type -> !classified.contains(type)).toList(),
                "types to add to api.md");
        assertEquals(exported, classified.stream().sorted().toList(), "api.md has an unknown or repeated type");
    }

    private List<String> types(List<String> row) {
        String prefix = Page.code(row.get(0)).get(0) + ".";
        return row.get(1).equals("all")
                ? exported.stream().filter(type -> type.startsWith(prefix)).toList()
                : Page.code(row.get(1)).stream().map(name -> prefix + name).toList();
    }
}
