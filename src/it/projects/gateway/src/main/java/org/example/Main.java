package org.example;

import dev.wirecord.net.filter.Filter;
import java.io.File;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLContext;

/** Runs the gateway with its filters. The {@code javax.net.ssl} system properties name its key and trust stores. */
public final class Main {

    private static final String USAGE = "usage: Main HOST:PORT BROKER_ID=GATEWAY_PORT=BROKER_HOST:BROKER_PORT...";

    private Main() {}

    /** Returns the filters. The first three see the names that tenants use, because the prefix comes after them. */
    static List<Filter> filters() {
        List<Filter> filters = new ArrayList<>(
                List.of(DenyTopicFilter.of("audit"), MaskFilter.of("payments"), DeadLetters.requirePrefix()));
        filters.addAll(TenantFilter.of(TenantFilter::fromCertificate));
        return filters;
    }

    public static void main(String[] args) throws NoSuchAlgorithmException {
        String trustStore = System.getProperty("javax.net.ssl.trustStore");
        if (args.length < 2 || trustStore == null) {
            throw new IllegalArgumentException(
                    USAGE + ", with -Djavax.net.ssl.keyStore and -Djavax.net.ssl.trustStore");
        }
        checkTrustStore(trustStore);
        // The JDK's logger opens the time zone database for its first message. If that message is "too many
        // open files", opening it fails, and the logger throws an Error from then on, which ends a Netty event
        // loop.
        ZoneId.systemDefault();
        List<Gateway.Route> routes =
                Arrays.stream(args).skip(1).map(Main::route).toList();
        Gateway gateway = new Gateway(address(args[0]), routes, SSLContext.getDefault(), filters());
        Runtime.getRuntime().addShutdownHook(new Thread(gateway::close));
        System.out.println("Listening on " + gateway.bootstrapServers());
    }

    /**
     * Rejects a trust store that the JDK would silently replace with {@code cacerts}, because any public certificate
     * authority could then issue a tenant's certificate. {@code NONE} selects a store without a file, such as PKCS#11.
     */
    private static void checkTrustStore(String trustStore) {
        File file = new File(trustStore);
        if (!trustStore.equals("NONE") && !(file.isFile() && file.canRead())) {
            throw new IllegalArgumentException(
                    "javax.net.ssl.trustStore must be a readable file or NONE, but was \"" + trustStore + "\"");
        }
    }

    private static Gateway.Route route(String argument) {
        String[] parts = argument.split("=", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException(USAGE + ", but a route was " + argument);
        }
        return new Gateway.Route(Integer.parseInt(parts[1]), Integer.parseInt(parts[0]), address(parts[2]));
    }

    private static InetSocketAddress address(String hostAndPort) {
        URI uri = URI.create("//" + hostAndPort);
        return new InetSocketAddress(uri.getHost(), uri.getPort());
    }
}
