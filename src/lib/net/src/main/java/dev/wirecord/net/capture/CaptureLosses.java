package dev.wirecord.net.capture;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts what a capture lacks and what its reader skipped, so that missing data is not mistaken for missing traffic. */
public final class CaptureLosses {

    private final Map<Loss, Long> counts = new EnumMap<>(Loss.class);
    private final List<String> truncatedFiles = new ArrayList<>();
    private final Map<Integer, Long> unknownLinkTypes = new TreeMap<>();

    CaptureLosses() {}

    void add(Loss loss, long count) {
        counts.merge(loss, count, Long::sum);
    }

    void addTruncatedFile(String name, long offset) {
        truncatedFiles.add(name + " is truncated: reading stopped at byte " + offset + ".");
    }

    void addUnknownLinkType(int linkType) {
        unknownLinkTypes.merge(linkType, 1L, Long::sum);
    }

    /** Returns the number of connections that use TLS. One whose handshake was not captured is counted when it ends. */
    public int encryptedConnections() {
        return counts.getOrDefault(Loss.TLS_CONNECTIONS, 0L).intValue();
    }

    /** Returns the number of bytes that Kafka connections lack because packets were lost or truncated. */
    public long missingBytes() {
        return counts.getOrDefault(Loss.MISSING_BYTES, 0L);
    }

    /** Returns one sentence for each kind of data that is missing or was skipped; an empty list if every packet was read. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(truncatedFiles);
        unknownLinkTypes.forEach((type, count) -> warnings.add("Link type " + type + linkName(type)
                + " is not supported: " + count + (count == 1 ? " packet was" : " packets were") + " skipped."));
        counts.forEach((loss, count) -> {
            if (count > 0) {
                warnings.add(loss.describe(count));
            }
        });
        return List.copyOf(warnings);
    }

    private static String linkName(int linkType) {
        return switch (linkType) {
            case 104 -> " (Cisco HDLC)";
            case 105, 127 -> " (IEEE 802.11)";
            case 117 -> " (PFLOG)";
            case 197 -> " (ERF)";
            case 239 -> " (NFLOG)";
            case 252 -> " (Wireshark's exported PDUs)";
            case 258 -> " (PKTAP)";
            default -> "";
        };
    }
}
