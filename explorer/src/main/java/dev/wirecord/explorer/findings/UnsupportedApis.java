package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds addresses whose ApiVersions response lacks an API that the client needs there. Such a client fails without sending a request. */
final class UnsupportedApis {

    private static final int MAX_LISTENERS = 1_000;

    private record Key(ClientName client, String address) {}

    private static final class Listener {
        final Tally handshakes = new Tally();
        boolean hasMetadata;
        boolean hasProduce;
        boolean hasFetch;
        boolean isController;
    }

    private record Lack(String address, List<String> apis, boolean isController) {}

    private final Coverage coverage;

    /** Only the listeners that lack one of the APIs. */
    private final Map<Key, Listener> listeners = new LinkedHashMap<>();

    UnsupportedApis(Coverage coverage) {
        this.coverage = coverage;
    }

    void add(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        if (details.apiKey() != ApiKeys.API_VERSIONS
                || details.isFailure()
                || !details.problems().isEmpty()
                || !exchange.isSelected()) {
            return;
        }
        Set<Integer> apis = Fields.structs(exchange.response(), "ApiKeys").stream()
                .map(api -> (int) Fields.number(api, "ApiKey", -1))
                .collect(Collectors.toSet());
        coverage.addChecked(Coverage.Check.APIS, exchange);
        if (apis.isEmpty() || apis.containsAll(List.of(ApiKeys.METADATA, ApiKeys.PRODUCE, ApiKeys.FETCH))) {
            return;
        }
        Key key =
                new Key(ClientName.of(details), Endpoint.keyOf(details.broker().address()));
        Listener listener = coverage.entry(listeners, key, MAX_LISTENERS, Listener::new);
        if (listener != null) {
            listener.handshakes.add(exchange, Duration.ZERO);
            listener.hasMetadata = apis.contains(ApiKeys.METADATA);
            listener.hasProduce = apis.contains(ApiKeys.PRODUCE);
            listener.hasFetch = apis.contains(ApiKeys.FETCH);
            listener.isController = apis.contains(ApiKeys.BROKER_REGISTRATION) && !listener.hasMetadata;
        }
    }

    void report(Routes routes, List<Finding> findings) {
        Map<ClientName, List<Routes.Referral>> referrals =
                routes.referrals().stream().collect(Collectors.groupingBy(referral -> referral.key.client()));
        Map<Lack, Tally> lacks = new LinkedHashMap<>();
        Set<String> advertised = new HashSet<>();
        listeners.forEach((key, listener) -> {
            Routes.Activity activity = routes.activity(key.client());
            if (activity == null || activity.used.contains(key.address())) {
                return;
            }
            Endpoint known = routes.topology().at(key.address());
            List<Endpoint> brokers = known == null ? routes.topology().candidates(key.address()) : List.of(known);
            // By key, because several nodes may share the address.
            Set<String> addresses = brokers.stream().map(Endpoint::key).collect(Collectors.toSet());
            List<Routes.Referral> toListener = referrals.getOrDefault(key.client(), List.of()).stream()
                    .filter(referral -> addresses.contains(referral.key.broker().key()))
                    .toList();
            List<String> missing = missing(listener, activity, toListener);
            if (!missing.isEmpty()) {
                Tally tally = lacks.computeIfAbsent(
                        new Lack(key.address(), missing, listener.isController), any -> new Tally());
                tally.addAll(listener.handshakes);
                toListener.forEach(referral -> tally.addContext(referral.lookups));
                if (!toListener.isEmpty()) {
                    advertised.add(key.address());
                }
            }
        });
        lacks.forEach((lack, tally) -> findings.add(finding(lack, tally, advertised.contains(lack.address()))));
    }

    private static List<String> missing(Listener listener, Routes.Activity activity, List<Routes.Referral> referrals) {
        List<String> missing = new ArrayList<>();
        boolean isLeader =
                referrals.stream().anyMatch(referral -> referral.isRequested && referral.key.role() == Role.LEADER);
        if (isLeader && activity.isProducer && !listener.hasProduce) {
            missing.add("Produce");
        }
        if (isLeader && activity.isConsumer && !listener.hasFetch) {
            missing.add("Fetch");
        }
        // Brokers and admin clients use a controller on purpose, and then send it requests. Other libraries may be
        // health checks.
        boolean isBootstrap = listener.isController && activity.isJava && !activity.isPastHandshake;
        if (!listener.hasMetadata && (isBootstrap || !referrals.isEmpty())) {
            missing.add("Metadata");
        }
        return missing;
    }

    private static Finding finding(Lack lack, Tally tally, boolean isAdvertised) {
        String roles = Role.describe(tally);
        return new Finding(
                Finding.Kind.API_UNSUPPORTED,
                (lack.isController() ? "Controller listener used as a broker" : "Unsupported API")
                        + ": the ApiVersions response of "
                        + tally.where() + " lacks " + Phrases.list(lack.apis()) + ", needed by " + tally.who() + "."
                        + (roles.isEmpty() ? "" : " It is advertised as " + roles + "."),
                "Check that " + (isAdvertised ? "advertised.listeners" : "bootstrap.servers")
                        + " has the port of a broker listener"
                        + (lack.isController()
                                ? ", and not one of controller.listener.names."
                                : ", and that no proxy hides the API."),
                tally,
                Evidence.of(tally).trees());
    }
}
