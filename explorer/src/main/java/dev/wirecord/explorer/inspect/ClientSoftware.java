package dev.wirecord.explorer.inspect;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.io.ByteReader;
import java.nio.ByteBuffer;

/**
 * The client library, as sent in ApiVersions v3 and later (KIP-511).
 *
 * @param name the name of the library; empty if unknown
 * @param version its version; empty if unknown
 */
public record ClientSoftware(String name, String version) {

    static final ClientSoftware UNKNOWN = new ClientSoftware("", "");

    private static final int FIRST_VERSION = 3;
    private static final int FLEXIBLE_HEADER = 2;

    /** Reads the first two fields without a schema, so that versions newer than the catalog work too. */
    static ClientSoftware in(ByteBuffer apiVersionsRequest, int apiVersion) {
        if (apiVersion < FIRST_VERSION) {
            return UNKNOWN;
        }
        try {
            ByteReader in = ApiDecoder.afterSizePrefix(apiVersionsRequest);
            RequestHeader.CODEC.read(in, FLEXIBLE_HEADER);
            return new ClientSoftware(
                    NameText.abbreviate(in.readCompactString()), NameText.abbreviate(in.readCompactString()));
        } catch (MalformedMessageException e) {
            return UNKNOWN;
        }
    }

    /** Returns the escaped name and version, or {@code unknown}. */
    public String text() {
        return name.isEmpty() ? "unknown" : NameText.of(name) + " " + NameText.of(version);
    }
}
