package dev.wirecord.explorer.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks that wirecord.jar has the licence of every library that it bundles. */
class LicensesIT {

    private record Library(String location, List<String> files) {}

    @AutoClose
    private final ZipFile jar;

    private final List<Library> libraries;

    LicensesIT() throws IOException {
        jar = new ZipFile("target/wirecord.jar");
        libraries = read("THIRD-PARTY.md")
                .lines()
                .filter(line -> line.startsWith("| "))
                .skip(1)
                .map(line -> line.split(" *\\| *", -1))
                .map(cells -> new Library(cells[2], List.of(cells[4].split(" ", -1))))
                .toList();
    }

    @Test
    void everyThirdPartyClassBelongsToAListedLibrary() {
        List<String> unlisted = jar.stream()
                .map(entry -> entry.getName().replaceFirst("^META-INF/versions/\\d+/", ""))
                .filter(name -> name.endsWith(".class") && !name.startsWith("dev/wirecord/"))
                .filter(name -> libraries.stream().noneMatch(library -> name.startsWith(library.location())))
                .toList();

        assertEquals(List.of(), unlisted, "add their library to META-INF/THIRD-PARTY.md");
    }

    @Test
    void everyListedLibraryIsBundledWithItsLicence() throws IOException {
        for (Library library : libraries) {
            assertNotNull(jar.getEntry(library.location()), library.location());
            for (String file : library.files()) {
                assertFalse(read(file).isBlank(), file);
            }
        }
        assertTrue(read("LICENSE").contains("Apache License"));
        assertTrue(read("licenses/scram-client/LICENSE").contains("OnGres"));
    }

    private String read(String file) throws IOException {
        ZipEntry entry = jar.getEntry("META-INF/" + file);
        assertNotNull(entry, file);
        return new String(jar.getInputStream(entry).readAllBytes(), UTF_8);
    }
}
