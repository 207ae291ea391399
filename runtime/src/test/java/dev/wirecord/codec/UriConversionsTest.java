package dev.wirecord.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Allocation;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UriConversionsTest {

    private static final List<String> PREFIXES =
            List.of("", "file:", "file://", "//h", "http://h", "http://u:p@h:80", "http://[::1]", "db://a_b:c");
    private static final List<String> PATHS =
            List.of("", "/", "//", "/d/", "/d/a:b", "/d//e", "/.//e", "/../e", "/d/..", "e", ".", "./a:b", "..//e");

    @Test
    void rejectsExactlyTheUrisThatTheJdkParsesDifferently() {
        List<URI> parsed = parsedUris();
        int rejected = 0;
        for (URI base : parsed) {
            for (URI other : parsed) {
                for (URI uri : List.of(
                        base.resolve(other),
                        base.relativize(other),
                        base.resolve(other).normalize())) {
                    if (survivesParsing(uri)) {
                        assertEquals(uri.toString(), Conversions.toText(uri));
                    } else {
                        rejected++;
                        assertThrows(IllegalArgumentException.class, () -> Conversions.toText(uri), uri::toString);
                    }
                }
            }
        }
        assertTrue(rejected > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://example.com/a/b?c=d#e", "https://example.com", "file:///a", "/a/b", "urn:isbn:7"})
    void doesNotParseAUsualUri(String text) {
        URI uri = URI.create(text);

        Allocation.assertBelow(1_000, () -> {
            for (int i = 0; i < 1_000; i++) {
                assertEquals(text, Conversions.toText(uri));
            }
        });
    }

    private static List<URI> parsedUris() {
        List<URI> uris = new ArrayList<>(List.of(URI.create("urn:a:b"), URI.create("#f"), URI.create("?q")));
        for (String prefix : PREFIXES) {
            for (String path : PATHS) {
                try {
                    uris.add(new URI(prefix + path));
                } catch (URISyntaxException e) {
                    // Not every prefix can be followed by every path.
                }
            }
        }
        return uris;
    }

    private static boolean survivesParsing(URI uri) {
        try {
            return new URI(uri.toString()).equals(uri);
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
