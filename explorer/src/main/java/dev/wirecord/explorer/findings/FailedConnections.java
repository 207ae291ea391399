package dev.wirecord.explorer.findings;

import dev.wirecord.explorer.inspect.BrokerName;
import dev.wirecord.explorer.inspect.ConnectionEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds addresses that refuse connection attempts or do not reply to them. */
final class FailedConnections {

    /** Exceeds the first SYN retransmission, so that neither one lost packet nor the end of the capture counts. */
    private static final Duration MIN_SILENCE = Duration.ofSeconds(2);

    private record Key(String address, boolean isRefused) {}

    private final Tallies<Key> failures;

    FailedConnections(Coverage coverage) {
        failures = new Tallies<>(coverage);
    }

    void add(ConnectionEvent event) {
        boolean isRefused = event.kind().equals("CONNECTION_REFUSED");
        if (isRefused || event.kind().equals("CONNECT_NO_REPLY")) {
            failures.of(new Key(Endpoint.keyOf(event.broker()), isRefused)).add(event);
        }
    }

    void report(Routes routes, List<Finding> findings) {
        failures.byKey().forEach((key, tally) -> {
            if ((key.isRefused() || tally.maxWait().compareTo(MIN_SILENCE) >= 0)
                    && !isFallback(key.address(), tally, routes)) {
                findings.add(finding(key, tally, routes));
            }
        });
    }

    /** Returns whether clients only tried a host name's IPv6 address before its IPv4 address. */
    private static boolean isFallback(String address, Tally tally, Routes routes) {
        if (!tally.brokers().stream().allMatch(broker -> broker.address().startsWith("["))) {
            return false;
        }
        Endpoint broker = routes.topology().at(address);
        return (broker == null || !broker.host().contains(":"))
                && !routes.contactedAddresses().contains(tally.brokers().get(0).address())
                && routes.contactedAddresses().stream()
                        .anyMatch(other -> !other.startsWith("[") && other.endsWith(Endpoint.portOf(address)));
    }

    private static Finding finding(Key key, Tally tally, Routes routes) {
        Endpoint known = routes.topology().at(key.address());
        List<Endpoint> brokers = known == null ? routes.topology().candidates(key.address()) : List.of(known);
        Set<Endpoint> wanted = new HashSet<>(brokers);
        List<Routes.Referral> referrals = routes.referrals().stream()
                .filter(referral -> wanted.contains(referral.key.broker())
                        && tally.hasHost(referral.key.client().host()))
                .toList();
        // A SYN has no client id, so the clients are those at its host that were referred to the broker.
        boolean isRequested = referrals.stream().anyMatch(referral -> referral.isRequested);
        referrals.stream()
                .filter(referral -> referral.isRequested == isRequested)
                .forEach(referral -> tally.addContext(referral.lookups));

        String message = (key.isRefused() ? "Connection refused by " : "Connection timeout at ")
                + tally.where() + ": " + Phrases.count(tally.count(), "attempt") + " from " + tally.who() + "."
                + identity(key, tally, brokers, known != null);
        if (known != null) {
            tally.brokers().forEach(broker -> tally.addBroker(new BrokerName(broker.address(), known.nodeId())));
        }
        Instant lastContact = routes.lastContact(key.address());
        String advice;
        if (lastContact != null) {
            advice = lastContact.isAfter(tally.end())
                    ? "It received requests afterwards: check for a broker restart, or a firewall that blocks this client."
                    : "It received requests earlier: check whether the broker has stopped or lost its network.";
        } else {
            advice = "Check that the broker is running, and that "
                    + (brokers.isEmpty() ? "bootstrap.servers" : "advertised.listeners")
                    + " has an address that the client can reach.";
        }
        // Clients skip a dead entry of bootstrap.servers.
        boolean isSpare = brokers.isEmpty()
                && lastContact == null
                && routes.referrals().stream()
                        .anyMatch(
                                referral -> tally.hasHost(referral.key.client().host()));
        return new Finding(
                isSpare ? Finding.Kind.CONNECTION_FAILED : Finding.Kind.BROKER_UNREACHABLE,
                message,
                advice,
                tally,
                new Evidence().brokers(tally).errors());
    }

    private static String identity(Key key, Tally tally, List<Endpoint> brokers, boolean isCertain) {
        if (brokers.isEmpty()) {
            return "";
        }
        if (brokers.size() > 1) {
            return " Its port is advertised for "
                    + Phrases.list(brokers.stream()
                            .map(broker -> broker.name().text())
                            .sorted()
                            .toList()) + ".";
        }
        Endpoint broker = brokers.get(0);
        String roles = Role.describe(tally);
        return (isCertain ? " It is " : " It is probably ")
                + (broker.key().equals(key.address())
                        ? "the advertised address of node " + broker.nodeId()
                        : "advertised as " + broker.name().text())
                + (roles.isEmpty() ? "." : ", " + roles + ".");
    }
}
