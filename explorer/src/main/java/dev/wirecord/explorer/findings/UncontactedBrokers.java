package dev.wirecord.explorer.findings;

import dev.wirecord.explorer.findings.Routes.Activity;
import dev.wirecord.explorer.findings.Routes.Referral;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds leaders and coordinators that a client needs but never contacts, typically because their host name does not resolve. Missing
 * traffic alone proves little: a client may not use every partition, and a capture may cover only one broker. So the client must also
 * repeat its lookup, or stop after it. Otherwise the broker is reported as not checked.
 *
 * <p>Addresses are matched with brokers by the partitions and groups that they serve, without DNS.
 */
final class UncontactedBrokers {

    /** The time that a client gets to connect before the capture ends. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Routes routes;
    private final Topology topology;
    private final Coverage coverage;

    UncontactedBrokers(Routes routes, Coverage coverage) {
        this.routes = routes;
        this.topology = routes.topology();
        this.coverage = coverage;
    }

    /** Returns the findings, except for clients whose lookups a worse finding explains. */
    List<Finding> report(List<Finding> others) {
        Set<ClientName> explained = others.stream()
                .filter(finding -> finding.kind().compareTo(Finding.Kind.BROKER_NOT_CONTACTED) < 0)
                .flatMap(finding -> finding.tally().clients().stream())
                .collect(Collectors.toSet());
        List<Referral> unmet = routes.referrals().stream()
                .filter(referral -> !explained.contains(referral.key.client()) && isUncontacted(referral))
                .toList();
        // A consumer needs no leaders before it has joined its group.
        Set<ClientName> withoutCoordinator = unmet.stream()
                .filter(referral -> referral.key.role() == Role.COORDINATOR && isNeeded(referral))
                .map(referral -> referral.key.client())
                .collect(Collectors.toSet());
        Map<Endpoint, Tally> byBroker = new LinkedHashMap<>();
        for (Referral referral : unmet) {
            if (isNeeded(referral)
                    && (referral.key.role() == Role.COORDINATOR
                            || !withoutCoordinator.contains(referral.key.client()))) {
                byBroker.computeIfAbsent(referral.key.broker(), any -> new Tally())
                        .addAll(referral.lookups);
            }
        }
        Set<Endpoint> seen = new HashSet<>(byBroker.keySet());
        routes.contactedAddresses().stream()
                .map(topology::at)
                .filter(Objects::nonNull)
                .forEach(seen::add);
        unmet.stream()
                .filter(referral -> referral.isRequested && !seen.contains(referral.key.broker()))
                .forEach(referral ->
                        coverage.addUnseenBroker(referral.key.broker().name()));
        List<Finding> findings = new ArrayList<>();
        byBroker.forEach((broker, tally) -> findings.add(finding(broker, tally)));
        return findings;
    }

    private boolean isUncontacted(Referral referral) {
        Endpoint broker = referral.key.broker();
        Activity activity = referral.activity;
        return activity.isComplete()
                && !activity.contacted.contains(broker.key())
                && activity.used.stream().allMatch(address -> {
                    Endpoint other = topology.at(address);
                    return other != null && other.nodeId() != broker.nodeId();
                });
    }

    private boolean isNeeded(Referral referral) {
        Activity activity = referral.activity;
        if (referral.isRequested && (activity.needsLeaders || referral.key.role() == Role.COORDINATOR)) {
            return referral.isRetried || hasStalled(referral);
        }
        // Java's admin client sends everything but its first lookup to advertised addresses. A librdkafka consumer
        // without a group shows only by its retries that it needs a leader.
        boolean mayBeStuck = !activity.isPastBootstrap || (referral.isRequested && !activity.isJava);
        return mayBeStuck
                && referral.isRetried
                && activity.used.isEmpty()
                && activity.contacted.stream().allMatch(address -> topology.at(address) == null);
    }

    /** Returns whether a client did nothing after its first lookups, although the capture would show it. */
    private boolean hasStalled(Referral referral) {
        Activity activity = referral.activity;
        boolean mayBeCapturedAtOneBroker = !topology.hasOneBroker()
                && activity.contacted.stream()
                        .anyMatch(address -> topology.at(address) != null
                                || routes.servingAddresses().contains(address));
        // kcat -L looks like a producer that stops after its lookup.
        boolean mayBeTool = !activity.isJava && referral.key.role() == Role.LEADER;
        boolean hadTime = routes.servingAddresses().isEmpty()
                || referral.lookups.start().plus(GRACE).isBefore(coverage.end());
        return activity.used.isEmpty()
                && activity.isStartCaptured
                && hadTime
                && !mayBeCapturedAtOneBroker
                && !mayBeTool;
    }

    private static Finding finding(Endpoint broker, Tally lookups) {
        String roles = Role.describe(lookups);
        String message = "Broker not contacted: no request was seen from " + lookups.who() + " to "
                + broker.name().text() + ", which "
                + Phrases.count(lookups.count(), "response") + " advertised"
                + (roles.isEmpty() ? "." : " as " + roles + ".");
        Evidence evidence =
                new Evidence().anyOf("--only", lookups.apis()).clients(lookups).trees();
        lookups.setBroker(broker.name());
        return new Finding(
                Finding.Kind.BROKER_NOT_CONTACTED,
                message,
                "Check that the client can " + (broker.isHostName() ? "resolve and " : "")
                        + "reach this address from advertised.listeners, and that the capture includes it.",
                lookups,
                evidence);
    }
}
