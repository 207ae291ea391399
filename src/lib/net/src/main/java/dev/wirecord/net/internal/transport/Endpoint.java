package dev.wirecord.net.internal.transport;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The address of a broker.
 *
 * @param host a host name or IP address, IPv6 without brackets
 * @param port the TCP port
 */
public record Endpoint(String host, int port) {

    private static final int MAX_PORT = 65_535;
    private static final Pattern LISTENER_NAME = Pattern.compile("^[\\w.%-]*://");
    private static final Pattern BRACKETS = Pattern.compile("^\\[|]$");
    private static final Pattern IPV6 = Pattern.compile("(\\p{XDigit}*:){2,8}[\\p{XDigit}.]*(%[\\w.-]+)?");

    /**
     * Parses a {@code bootstrap.servers} value that has exactly one address.
     *
     * @throws IllegalArgumentException if it is invalid or has several
     */
    public static Endpoint parse(String text) {
        List<Endpoint> all = parseAll(text);
        if (all.size() > 1) {
            throw new IllegalArgumentException(
                    "address must be the host:port of a single broker, but was \"" + text + "\"");
        }
        return all.get(0);
    }

    /**
     * Parses a {@code bootstrap.servers} value. Ignores listener names, whitespace around entries and empty entries.
     *
     * @throws IllegalArgumentException if an address is invalid or there is none
     */
    public static List<Endpoint> parseAll(String text) {
        List<Endpoint> all = Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .map(Endpoint::parseEntry)
                .toList();
        if (all.isEmpty()) {
            throw invalid(text);
        }
        return all;
    }

    private static Endpoint parseEntry(String entry) {
        String address = LISTENER_NAME.matcher(entry).replaceFirst("");
        int colon = address.lastIndexOf(':');
        int port = colon < 0 ? -1 : parsePort(address.substring(colon + 1));
        if (port < 0 || port > MAX_PORT) {
            throw invalid(entry);
        }
        String written = address.substring(0, colon);
        boolean isBracketed = written.startsWith("[") && written.endsWith("]");
        String host = BRACKETS.matcher(written).replaceAll("");
        if (host.contains(":") && !isBracketed && !IPV6.matcher(host).matches()) {
            throw invalid(entry);
        }
        // kafka-clients resolves an empty host to the loopback address.
        return new Endpoint(host.isEmpty() ? "localhost" : host, port);
    }

    private static int parsePort(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException(
                "address must be host:port, such as \"localhost:9092\", but was \"" + text + "\"");
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
