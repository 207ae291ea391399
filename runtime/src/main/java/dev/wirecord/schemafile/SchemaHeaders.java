package dev.wirecord.schemafile;

import dev.wirecord.frame.HeaderVersions;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.util.Map;

/**
 * The attribute that maps version ranges of a request or response to header versions. Frames derive the header from the
 * flexible versions, so the attribute is checked against that, and is not stored.
 */
public final class SchemaHeaders {

    public static final String ATTRIBUTE = "headerVersions";

    private SchemaHeaders() {}

    /**
     * Checks that the entries of the attribute give each valid version a header that frames can read and write.
     *
     * @throws IllegalArgumentException for the first entry that is malformed or names another header
     */
    public static void check(
            Map<String, String> entries, MessageType type, int apiKey, Versions valid, Versions flexible) {
        if (!entries.isEmpty() && type != MessageType.REQUEST && type != MessageType.RESPONSE) {
            throw invalid("applies only to a request or response, but the type is " + type.kafkaName());
        }
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            Versions range = parseRange(entry.getKey()).intersect(valid);
            int declared = parseHeader(entry.getValue());
            for (int version = range.lowest(); version <= range.highest(); version++) {
                int written = type == MessageType.REQUEST
                        ? HeaderVersions.request(apiKey, version, flexible)
                        : HeaderVersions.response(apiKey, version, flexible);
                // Request header 3 only adds an optional tagged field to header 2 (KIP-1313).
                if (declared != written && !(declared == 3 && written == 2)) {
                    throw invalid("gives version " + version + " " + type.kafkaName() + " header " + declared
                            + ", but Wirecord writes header " + written + " for that version");
                }
            }
        }
    }

    private static Versions parseRange(String text) {
        try {
            return Versions.parse(RangeText.plain(text.strip()));
        } catch (IllegalArgumentException e) {
            throw invalid("must have version ranges such as \"0-1\" or \"2+\" as keys, but has \"" + text + "\"");
        }
    }

    private static int parseHeader(String text) {
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            throw invalid("must have header versions such as \"1\" as values, but has \"" + text + "\"");
        }
    }

    private static IllegalArgumentException invalid(String reason) {
        return new IllegalArgumentException("\"" + ATTRIBUTE + "\" " + reason);
    }
}
