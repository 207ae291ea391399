package dev.wirecord.explorer.send;

import dev.wirecord.json.internal.NearestNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Decides about the security configs that nothing has read: an error if ignoring one could weaken security, and a warning otherwise. */
final class UnreadConfigs {

    /** Matches the configs that restrict the handshake, or that plug in code for keys, certificates or credentials. */
    private static final Pattern UNSUPPORTED = Pattern.compile("security\\.providers"
            + "|ssl\\.(crl\\.location|curves\\.list|sigalgs\\.list|providers|engine\\.(location|factory\\.class))"
            + "|sasl\\.(login\\.class|(client|login)\\.callback\\.handler\\.class)");

    private static final String AUTHENTICATOR = "org\\.apache\\.kafka\\.common\\.security\\.authenticator\\.";

    /** For some of the unsupported configs, a regex of the values that select the built-in behaviour. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "ssl.engine.factory.class", "org\\.apache\\.kafka\\.common\\.security\\.ssl\\.DefaultSslEngineFactory",
            "ssl.providers", "(default|legacy|base|[, ])++",
            "sasl.login.class", AUTHENTICATOR + "DefaultLogin",
            "sasl.client.callback.handler.class", AUTHENTICATOR + "SaslClientCallbackHandler",
            "sasl.login.callback.handler.class", AUTHENTICATOR + "AbstractLogin\\$DefaultLoginCallbackHandler");

    private static final Pattern OTHER_MECHANISMS =
            Pattern.compile("(enable\\.)?sasl\\.(kerberos|oauthbearer|login\\.(refresh|retry|connect|read))\\..*");

    private static final Pattern BROKER_ONLY = Pattern.compile("security\\.inter\\.broker\\.protocol"
            + "|ssl\\.(client\\.auth|principal\\.mapping\\.rules|allow\\.(dn|san)\\.changes)"
            + "|sasl\\.(enabled\\.mechanisms|mechanism\\.(inter\\.broker|controller)\\.protocol|server\\..*)");

    /** Without these, a connection is unencrypted, or accepts more certificates or handshakes than intended. */
    private static final List<String> RESTRICTIONS = List.of(
            "security.protocol",
            "ssl.truststore.location",
            "ssl.truststore.certificates",
            "ssl.ca.location",
            "ssl.crl.location",
            "ssl.enabled.protocols",
            "ssl.cipher.suites");

    private static final List<String> TRUST_STORES =
            List.of("ssl.truststore.location", "ssl.truststore.certificates", "ssl.ca.location", "ssl.ca.pem");

    /** Tells a misspelling from another name that is only a part of a restriction, such as {@code ssl.enabled}. */
    private static final int MAX_MISSING_LETTERS = 2;

    private UnreadConfigs() {}

    /**
     * Reports the remaining {@code ssl.*}, {@code sasl.*} and {@code security.*} configs.
     *
     * @param protocol the security protocol that the connection uses, after the command's options
     * @throws dev.wirecord.explorer.input.InputException if one is unsupported, or is probably a misspelled restriction
     */
    static void report(ClientConfig config, String protocol) {
        List<String> unsupported = config.takeUnread(UNSUPPORTED.asMatchPredicate()).stream()
                .filter(name -> !config.get(name).orElse("").matches(DEFAULTS.getOrDefault(name, "")))
                .toList();
        if (!unsupported.isEmpty()) {
            throw config.error(
                    String.join(", ", unsupported) + (unsupported.size() == 1 ? " is" : " are") + " not supported.");
        }
        config.ignore(OTHER_MECHANISMS.asMatchPredicate(), "only Kerberos and OAuth use such configs");
        config.ignore(BROKER_ONLY.asMatchPredicate(), "only brokers use such configs");
        if (!config.has("security.protocol")) {
            config.ignore(
                    name -> name.endsWith(".security.protocol"), "only security.protocol without a prefix applies");
        }
        boolean hasTrustStore = TRUST_STORES.stream().anyMatch(config::has);
        List<String> unset = RESTRICTIONS.stream()
                .filter(name -> !config.has(name) && !(hasTrustStore && TRUST_STORES.contains(name)))
                .toList();
        List<String> others = config.takeUnread(name -> TlsConfigs.isTls(name)
                || SaslConfigs.isSasl(name)
                || name.startsWith("security.")
                || similarNames(name, unset).contains("security.protocol"));
        for (String name : others) {
            List<String> intended = similarNames(name, unset);
            boolean isRedundant = intended.contains("security.protocol")
                    && isSatisfied(config.get(name).orElse(""), protocol);
            if (!intended.isEmpty() && !isRedundant) {
                throw config.error(name + " is not supported. Did you mean " + intended.get(0) + "?");
            }
        }
        config.warnIgnored(others, "no such config applies to this connection");
    }

    /** Returns whether the protocol in use is at least as secure as the requested one. */
    private static boolean isSatisfied(String requested, String protocol) {
        return switch (requested.toUpperCase(Locale.ROOT)) {
            case "", "PLAINTEXT" -> true;
            case "SSL" -> protocol.endsWith("SSL");
            case "SASL_PLAINTEXT" -> protocol.startsWith("SASL");
            default -> protocol.equals("SASL_SSL");
        };
    }

    private static List<String> similarNames(String name, List<String> restrictions) {
        return NearestNames.of(name, restrictions).stream()
                .filter(near -> Math.abs(near.length() - name.length()) <= MAX_MISSING_LETTERS)
                // By edit distance alone, ssl.cert.location would be a misspelled revocation list.
                .filter(near -> !near.equals("ssl.crl.location") || name.matches("(?i).*(crl|clr).*"))
                .toList();
    }
}
