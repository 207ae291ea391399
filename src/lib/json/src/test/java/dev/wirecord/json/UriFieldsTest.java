package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.json.internal.SchemaText;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that tools with only a schema write no URI that a codec would reject. */
class UriFieldsTest {

    private static final String INVALID = "db://app:secret@host/a b";

    @KafkaMessage(type = MessageType.DATA, versions = "1")
    record Visits(Map<URI, Integer> counts) {}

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
    void anInvalidUriIsRejectedWithoutItsText() {
        assertEquals("Link v1, page: " + problem(), error(json, "{\"page\":\"" + INVALID + "\"}"));
    }

    @Test
    void thePathOfAnErrorOmitsAnInvalidUriKey() {
        SchemaJson visits = SchemaJson.of(UriFieldsTest_VisitsCodec.INSTANCE.schema());

        assertEquals(
                "Visits v1, counts[1]: " + problem(), error(visits, "{\"counts\":{\"a:b\":1,\"" + INVALID + "\":2}}"));
    }

    @Test
    void thePathOfAnInvalidValueHasItsUriKey() {
        SchemaJson visits = SchemaJson.of(UriFieldsTest_VisitsCodec.INSTANCE.schema());

        var error = assertThrows(WirecordJsonException.class, () -> visits.fromJson("{\"counts\":{\"a:b\":[]}}", 1));

        assertEquals("counts[\"a:b\"]", error.fieldPath().orElseThrow());
    }

    private static String problem() {
        String reason =
                assertThrows(URISyntaxException.class, () -> new URI(INVALID)).getReason();
        return "found a malformed string, expected a URI: " + reason + " at index 22";
    }

    private static @Nullable String error(SchemaJson json, String document) {
        return assertThrows(WirecordJsonException.class, () -> json.fromJson(document, 1))
                .getMessage();
    }
}
