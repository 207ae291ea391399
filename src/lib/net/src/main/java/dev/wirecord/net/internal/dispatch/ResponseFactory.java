package dev.wirecord.net.internal.dispatch;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.net.filter.RequestMetrics.Outcome;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.VersionLimits;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Creates, changes and encodes responses with the codecs of one registry. Thread-safe. */
public final class ResponseFactory {
    private static final Logger LOG = System.getLogger(ResponseFactory.class.getName());

    private final Frames frames;
    private final ErrorResponses errors;

    ResponseFactory(CodecRegistry registry) {
        this.frames = new Frames(registry, ReadProfile.KAFKA, Catalog.LIMITS);
        this.errors = new ErrorResponses(registry);
    }

    Frames frames() {
        return frames;
    }

    /** Encodes one of Kafka's own response records, whatever the registry contains. */
    public static Response builtIn(Request request, Object body) {
        return encode(Catalog.FRAMES, request, header(request), body);
    }

    /** Encodes a {@link Response.Body}, and returns any other response as it is. */
    public Response encode(Request request, Response response) {
        return response instanceof Response.Body record ? encode(request, header(request), record.body()) : response;
    }

    Response encode(Request request, ResponseHeader header, Object body) {
        return encode(frames, request, header, body);
    }

    private static Response encode(Frames frames, Request request, ResponseHeader header, Object body) {
        ResponseFrame<?> frame = VersionLimits.toEncode(header, request.id().apiVersion(), body);
        return new Response.Frame(
                ByteBuffer.wrap(frames.encodeResponse(request.id().apiKey(), frame.version(), header, frame.body())));
    }

    private static ResponseHeader header(Request request) {
        return new ResponseHeader(request.id().correlationId());
    }

    /** Creates an error response, or closes the connection if no response can carry the error. */
    public Response error(Request request, KafkaError error) {
        if (request.id().apiKey() == ApiKeys.API_VERSIONS) {
            return builtIn(
                    request,
                    new ApiVersionsResponseBuilder().errorCode(error.code()).build());
        }
        try {
            return errors.create(request.decodeAgain(), request.id().apiVersion(), error)
                    .<Response>map(Response.Body::new)
                    .orElse(Response.close());
        } catch (KafkaCodecException e) {
            LOG.log(
                    Level.WARNING,
                    "Cannot respond to " + request + " with " + error + ", so its connection is closed",
                    e);
            return Response.close();
        }
    }

    /** Logs the failure of a handler, and creates the response for it. */
    Response failure(Request request, Throwable cause) {
        LOG.log(Level.WARNING, "Failed to handle " + request, cause);
        request.markFailed(Outcome.FAILED);
        return error(request, KafkaError.UNKNOWN_SERVER_ERROR);
    }

    /** Puts an error into an existing response, or closes the connection if it has no place for one. */
    Response mark(Request request, Response response, KafkaError error) {
        return body(request, response)
                .map(body -> errors.mark(body, request.id().apiVersion(), error)
                        .<Response>map(Response.Body::new)
                        .orElse(error == KafkaError.NONE ? response : Response.close()))
                .orElse(response);
    }

    /** Changes the record of a response, if it has one. */
    Response edit(Request request, Response response, UnaryOperator<Object> change) {
        return body(request, response)
                .map(change)
                .<Response>map(Response.Body::new)
                .orElse(response);
    }

    private Optional<Object> body(Request request, Response response) {
        if (response instanceof Response.Frame frame) {
            return Optional.of(
                    request.exchange().response(frames, frame.bytes()).body());
        }
        return response instanceof Response.Body record ? Optional.of(record.body()) : Optional.empty();
    }
}
