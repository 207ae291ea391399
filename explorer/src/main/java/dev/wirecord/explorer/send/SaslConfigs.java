package dev.wirecord.explorer.send;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads SASL credentials from a client config. */
final class SaslConfigs {

    private static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";

    private SaslConfigs() {}

    static boolean isSasl(String name) {
        return name.startsWith("sasl.") || name.startsWith("enable.sasl.");
    }

    static Credentials credentials(ClientConfig config) throws IOException {
        SaslMechanism mechanism = mechanism(config);
        String reason = "the mechanism " + mechanism;
        Optional<String> source = config.firstOf(JaasLine.CONFIG, "sasl.username");
        if (source.isEmpty()) {
            throw config.error(reason + " requires " + JaasLine.CONFIG + ", or sasl.username and sasl.password.");
        }
        if (!source.get().equals(JaasLine.CONFIG)) {
            return new Credentials(
                    mechanism, config.require("sasl.username", reason), config.require("sasl.password", reason));
        }
        JaasLine jaas = JaasLine.parse(config.require(JaasLine.CONFIG, reason), config);
        // Kafka's clients accept either module for either mechanism, because both only hold the credentials.
        if (!List.of(PLAIN_MODULE, SCRAM_MODULE).contains(jaas.module())) {
            throw config.error(JaasLine.CONFIG + " must name "
                    + (mechanism == SaslMechanism.PLAIN ? PLAIN_MODULE : SCRAM_MODULE) + ", but names "
                    + (jaas.module().endsWith("LoginModule") ? jaas.module() : "something else") + ".");
        }
        Map<String, String> options = jaas.options();
        if (jaas.module().equals(SCRAM_MODULE) && Boolean.parseBoolean(options.get("tokenauth"))) {
            throw config.error(JaasLine.CONFIG + " has unsupported options: tokenauth.");
        }
        // serviceName is for Kerberos, and user_NAME for brokers that share the line.
        if (!options.keySet().stream()
                .allMatch(name -> name.matches("username|password|tokenauth|serviceName|user_.*"))) {
            // Their names are not shown, because they can be part of a password that lacks its quotes.
            config.warn("ignoring the options of " + JaasLine.CONFIG + " other than username and password.");
        }
        config.ignore("sasl.password"::equals, JaasLine.CONFIG + " is set");
        return new Credentials(mechanism, option(config, jaas, "username"), option(config, jaas, "password"));
    }

    private static String option(ClientConfig config, JaasLine jaas, String name) {
        String value = jaas.options().getOrDefault(name, "");
        if (value.isEmpty()) {
            throw config.error(JaasLine.CONFIG + " must have the option " + name + ".");
        }
        return value;
    }

    private static SaslMechanism mechanism(ClientConfig config) {
        String name = config.firstOf("sasl.mechanism", "sasl.mechanisms").orElse("sasl.mechanism");
        Optional<String> value = config.get(name);
        return Stream.of(SaslMechanism.PLAIN, SaslMechanism.SCRAM_SHA_256, SaslMechanism.SCRAM_SHA_512)
                .filter(mechanism -> mechanism.toString().equalsIgnoreCase(value.orElse("")))
                .findFirst()
                .orElseThrow(() -> config.error(name + " must be PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512, but "
                        + value.map(given -> "was " + ClientConfig.shown(given)).orElse("defaults to GSSAPI") + "."
                        + (value.orElse("").equalsIgnoreCase("OAUTHBEARER")
                                ? " To send a token that you already have, add --sasl OAUTHBEARER --password-file FILE."
                                : "")));
    }
}
