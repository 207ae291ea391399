package dev.wirecord.net.filter;

import dev.wirecord.conversation.KafkaError;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.InterruptedByTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Recognizes that user code could not reach a service such as a key store, which says nothing about the request. Other
 * IOExceptions do not count, because parsers throw them for invalid records. {@link OutageException} covers every other case.
 */
final class NetworkFailures {

    /** Both the Java producer and librdkafka retry it, and the chain uses it for its own timeout. */
    static final KafkaError PRODUCE_ERROR = KafkaError.REQUEST_TIMED_OUT;

    private static final List<Class<?>> TYPES = Stream.concat(
                    Stream.<Class<?>>of(
                            SocketException.class,
                            SocketTimeoutException.class,
                            UnknownHostException.class,
                            UnresolvedAddressException.class,
                            ClosedChannelException.class,
                            InterruptedByTimeoutException.class,
                            SSLException.class,
                            TimeoutException.class),
                    // By name: the first is in an optional module, and the package of the second depends on this one.
                    Stream.of("java.net.http.HttpTimeoutException", "dev.wirecord.net.RequestNotHandledException")
                            .flatMap(NetworkFailures::load))
            .toList();

    /**
     * The messages of InetAddress for a malformed address literal, which has no exception class of its own. It tries to resolve
     * a malformed IPv4 literal, but no host name has only digits and dots (RFC 1123, section 2.1).
     */
    private static final Pattern MALFORMED_LITERAL = Pattern.compile(
            ".*: invalid IPv6 address( literal)?|no such interface .*|addr is of illegal length|[\\d.]+(: .*)?",
            Pattern.DOTALL);

    private NetworkFailures() {}

    /** Returns whether an exception or one of its causes is a network failure or a timeout. */
    static boolean caused(Throwable failure) {
        return Causes.of(failure)
                .filter(cause -> !isMalformedLiteral(cause))
                .anyMatch(cause -> TYPES.stream().anyMatch(type -> type.isInstance(cause)));
    }

    private static boolean isMalformedLiteral(Throwable failure) {
        // The JDK has this cause for an ambiguous IPv4 literal.
        return failure instanceof UnknownHostException
                && (failure.getCause() instanceof IllegalArgumentException
                        || MALFORMED_LITERAL
                                .matcher(String.valueOf(failure.getMessage()))
                                .matches());
    }

    private static Stream<Class<?>> load(String name) {
        try {
            return Stream.of(Class.forName(name));
        } catch (ClassNotFoundException e) {
            return Stream.empty();
        }
    }
}
