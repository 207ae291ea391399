package dev.wirecord.explorer.command;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The flags for the options of the mock's builder. {@link MockSetup} applies them: picocli inspects this class for every command,
 * so it must not refer to the classes of net.
 */
final class MockOptions {

    static final String KEYSTORE_VARIABLE = "WIRECORD_KEYSTORE_PASSWORD";
    static final String TRUSTSTORE_VARIABLE = "WIRECORD_TRUSTSTORE_PASSWORD";

    @Option(
            names = {"-p", "--port"},
            paramLabel = "N",
            defaultValue = "9092",
            description = "The port of the first broker; the others use the next ports. 0 selects free ports. Default:"
                    + " ${DEFAULT-VALUE}.")
    int port;

    @Option(
            names = "--bind",
            paramLabel = "HOST",
            description = "The address to listen on, such as 0.0.0.0 in a container. Default: the loopback address.")
    @Nullable String bind;

    @Option(
            names = "--advertised-host",
            paramLabel = "HOST",
            description = "The advertised host. Default: the bind address, or the loopback address for 0.0.0.0."
                    + " In a container, publish the ports under the same numbers.")
    @Nullable String advertisedHost;

    @Option(
            names = "--brokers",
            paramLabel = "N",
            defaultValue = "1",
            description = "The number of brokers. Default: ${DEFAULT-VALUE}.")
    int brokers;

    @Option(
            names = "--first-broker-id",
            paramLabel = "N",
            description = "The id of the first broker; the others have the next ids. Default: 1.")
    @Nullable Integer firstBrokerId;

    @Option(names = "--partitions", paramLabel = "N", description = "The default number of partitions. Default: 1.")
    @Nullable Integer partitions;

    @Option(names = "--no-auto-create", description = "Disable automatic topic creation.")
    boolean noAutoCreate;

    @Option(
            names = "--delay-auto-creation",
            description = "Report an auto-created topic as unknown once, as Kafka does.")
    boolean delayAutoCreation;

    @Option(
            names = "--strict",
            description = "Turn off conveniences that can hide bugs: spread leaders over the brokers, list internal"
                    + " topics, and delay auto-creation.")
    boolean strict;

    @Option(
            names = "--coordinator-outages",
            description =
                    "With --strict, let coordinators fail while their internal topic is below min.insync.replicas.")
    boolean coordinatorOutages;

    @Option(
            names = "--store-acls",
            description = "Let clients create, describe and delete ACLs. They are not enforced.")
    boolean storeAcls;

    @Option(
            names = "--config",
            paramLabel = "NAME=VALUE",
            description = "Set a broker config, such as message.max.bytes. Can be repeated.")
    List<String> configs = List.of();

    @Option(
            names = "--release",
            paramLabel = "VERSION",
            description = "Offer only the API versions of an earlier Kafka release, such as 3.6.")
    @Nullable String release;

    @Option(
            names = "--keystore",
            paramLabel = "FILE",
            description = "Use TLS, with the brokers' certificate and key from a file: PEM, PKCS12 or JKS.")
    @Nullable Path keystore;

    @Option(
            names = "--keystore-password-file",
            paramLabel = "FILE",
            description = "Read the key store password from a file. Default: the environment variable "
                    + KEYSTORE_VARIABLE + ".")
    @Nullable Path keystorePassword;

    @Option(
            names = "--truststore",
            paramLabel = "FILE",
            description = "Use mutual TLS: require a client certificate that this file trusts.")
    @Nullable Path truststore;

    @Option(
            names = "--truststore-password-file",
            paramLabel = "FILE",
            description = "Read the trust store password from a file. Default: the environment variable "
                    + TRUSTSTORE_VARIABLE + ".")
    @Nullable Path truststorePassword;

    @Option(
            names = "--sasl-users",
            paramLabel = "FILE",
            description = "Require SASL authentication, for the users in a file with one USER=PASSWORD per line."
                    + " Surrounding spaces and lines that start with # are ignored.")
    @Nullable Path users;

    @Option(
            names = "--sasl-mechanisms",
            paramLabel = "NAME",
            split = ",",
            description = "Enable only some of PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512.")
    List<String> mechanisms = List.of();

    @Option(
            names = "--max-stored-bytes",
            paramLabel = "N",
            description = "The storage limit for all topics together. Default: 268435456.")
    @Nullable Long maxStoredBytes;

    @Option(
            names = "--max-request-bytes",
            paramLabel = "N",
            description = "The maximum size of a request. Default: 104857600.")
    @Nullable Integer maxRequestBytes;

    @Option(
            names = "--max-connections",
            paramLabel = "N",
            description = "The maximum number of connections. Default: unlimited.")
    @Nullable Integer maxConnections;

    @Option(
            names = "--max-in-flight-requests",
            paramLabel = "N",
            description = "The maximum number of in-flight requests per connection. Default: 1000.")
    @Nullable Integer maxInFlightRequests;

    @Option(
            names = "--idle-timeout",
            paramLabel = "SECONDS",
            description = "Close connections that are idle for this long. Default: never.")
    @Nullable BigDecimal idleTimeout;

    /** Returns the partition count of new topics. Call it after the flags have been validated. */
    int defaultPartitions() {
        String prefix = "num.partitions=";
        return configs.stream()
                .filter(config -> config.startsWith(prefix))
                .map(config -> Integer.valueOf(config.substring(prefix.length()).strip()))
                .reduce(partitions == null ? 1 : partitions, (earlier, later) -> later);
    }
}
