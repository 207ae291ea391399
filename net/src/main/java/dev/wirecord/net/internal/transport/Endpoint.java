package dev.wirecord.net.internal.transport;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where a broker is reached.
 *
 * @param host a name or an address, IPv6 without brackets
 * @param port its port
 */
public record Endpoint(String host, int port) {

    /**
     * Reads {@code host:port}.
     *
     * @throws IllegalArgumentException when it is none
     */
    public static Endpoint parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? "" : text.substring(0, colon);
        boolean isBracketed = host.startsWith("[") && host.endsWith("]");
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            if (!host.isEmpty() && port > 0 && port < 1 << 16 && (isBracketed || !host.contains(":"))) {
                return new Endpoint(isBracketed ? host.substring(1, host.length() - 1) : host, port);
            }
        } catch (NumberFormatException e) {
            // Falls through to the same refusal.
        }
        throw new IllegalArgumentException("\"" + text + "\" is "
                + (text.contains(",")
                        ? "more than one address. Write that of a single broker."
                        : "not an address. Write it as in \"localhost:9092\"."));
    }

    /**
     * Reads addresses with commas between them, as {@code bootstrap.servers} has them.
     *
     * @throws IllegalArgumentException when one is none
     */
    public static List<Endpoint> parseAll(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .map(Endpoint::parse)
                .toList();
    }

    /** The address as clients take it. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
