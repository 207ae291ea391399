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
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Recognizes that user code could not reach a service such as a key store, which says nothing about the request. Other
 * IOExceptions do not count, because parsers throw them for invalid records.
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
                    httpTimeout())
            .toList();

    private NetworkFailures() {}

    /** Returns whether an exception or one of its causes is a network failure or a timeout. */
    static boolean caused(Throwable failure) {
        return Causes.of(failure).anyMatch(cause -> TYPES.stream().anyMatch(type -> type.isInstance(cause)));
    }

    /** Loads the class by name, so that applications need not have the module java.net.http. */
    private static Stream<Class<?>> httpTimeout() {
        try {
            return Stream.of(Class.forName("java.net.http.HttpTimeoutException"));
        } catch (ClassNotFoundException e) {
            return Stream.empty();
        }
    }
}
