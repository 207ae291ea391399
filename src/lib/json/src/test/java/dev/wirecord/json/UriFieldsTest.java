package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.json.internal.SchemaText;
import java.net.URI;
import java.net.URISyntaxException;
import org.junit.jupiter.api.Test;

/** Checks that tools with only a schema write no URI that a codec would reject. */
class UriFieldsTest {

    private final SchemaJson json = SchemaJson.of(SchemaText.parse("""
            {"type": "data", "name": "Link", "validVersions": "1", "flexibleVersions": "none",
             "fields": [{"name": "Page", "type": "string", "versions": "0+", "about": "[wirecord: uri]"}]}
            """));

    @Test
    void aUriIsAString() {
        byte[] bytes = {0, 1, 0, 3, 'a', ':', 'b'};

        assertArrayEquals(bytes, json.fromJson("{\"page\":\"a:b\"}", 1));
        assertEquals("{\"page\":\"a:b\"}", json.toJson(bytes));
    }

    @Test
    void anInvalidUriIsRejected() {
        assertEquals(
                "Link v1, page: found the string \"a b\", expected a URI: "
                        + assertThrows(URISyntaxException.class, () -> new URI("a b"))
                                .getReason(),
                assertThrows(WirecordJsonException.class, () -> json.fromJson("{\"page\":\"a b\"}", 1))
                        .getMessage());
    }
}
