package dev.wirecord.net.capture;

import java.util.ArrayList;
import java.util.List;

/** What a capture does not tell, so that nobody takes its silence for that of a client. */
public final class CaptureLosses {

    private int encrypted;
    private long missing;

    CaptureLosses() {}

    void addEncrypted() {
        encrypted++;
    }

    void addMissing(long bytes) {
        missing += bytes;
    }

    /** How many connections speak TLS, and cannot be read. */
    public int encryptedConnections() {
        return encrypted;
    }

    /** How many bytes are missing in the middle of what was said, because packets were lost or cut. */
    public long missingBytes() {
        return missing;
    }

    /** Returns one sentence for each kind of data that was skipped or is missing. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (encrypted > 0) {
            warnings.add((encrypted == 1 ? "1 connection uses" : encrypted + " connections use")
                    + " TLS and cannot be decoded.");
        }
        if (missing > 0) {
            warnings.add(missing + " bytes of Kafka traffic are missing, because packets were lost or truncated.");
        }
        return warnings;
    }
}
