package dev.wirecord.explorer.findings;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.BrokerName;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.NameText;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The advertised address of a broker. */
record Endpoint(int nodeId, String host, int port) {

    private static final Pattern IPV4 = Pattern.compile("\\d+(\\.\\d+){3}");
    private static final String LOCALHOST = "localhost";

    /** Reads a broker or coordinator; returns null if the response names none. */
    static @Nullable Endpoint in(FieldValues broker) {
        Endpoint endpoint = new Endpoint(
                (int) Fields.number(broker, "NodeId", -1), NameText.abbreviate(Fields.string(broker, "Host")), (int)
                        Fields.number(broker, "Port", -1));
        return endpoint.nodeId < 0 || endpoint.port <= 0 || Fields.number(broker, "ErrorCode", 0) != 0
                ? null
                : endpoint;
    }

    /** Returns a captured address in the form that {@link #key} has. Clients try both loopback addresses for {@code localhost}. */
    static String keyOf(String address) {
        return address.startsWith("127.0.0.1:") || address.startsWith("[0:0:0:0:0:0:0:1]:")
                ? LOCALHOST + portOf(address)
                : address;
    }

    /** Returns the port of an address with its colon. */
    static String portOf(String address) {
        return address.substring(Math.max(0, address.lastIndexOf(':')));
    }

    String key() {
        return keyOf(BrokerName.expandIpv6(name().address()));
    }

    BrokerName name() {
        return BrokerName.advertised(nodeId, host, port);
    }

    /** Returns whether the host is a name whose IP address a capture does not show. */
    boolean isHostName() {
        return !host.equals(LOCALHOST)
                && !host.contains(":")
                && !IPV4.matcher(host).matches();
    }
}
