package dev.wirecord.net.internal.client;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.sasl.SaslLogin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The options of a connection, under the names of its builder.
 *
 * @param versions null to query them with ApiVersions
 * @param notHandledException creates the public exception for an unhandled request, whose package depends on this one
 */
public record ClientConfig(
        Endpoint broker,
        String clientId,
        Duration connectTimeout,
        Duration requestTimeout,
        CodecRegistry registry,
        @Nullable List<ApiVersionRange> versions,
        @Nullable SSLContext tls,
        @Nullable SaslLogin sasl,
        boolean reconnects,
        BiFunction<String, Throwable, IOException> notHandledException) {

    /** Creates the failure of a request that the server has certainly not handled. */
    IOException notHandled(IOException reason) {
        return notHandledException.apply("The request was not handled. " + reason.getMessage(), reason);
    }
}
