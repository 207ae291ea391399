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
import dev.wirecord.net.internal.limits.ThrottledLog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Creates, changes and encodes responses with the codecs of one registry. Thread-safe. */
public final class ResponseFactory {
    private static final Logger LOG = System.getLogger(ResponseFactory.class.getName());

    private final ThrottledLog log = new ThrottledLog(ResponseFactory.class, Duration.ofMinutes(1));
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
    public static PipelineResponse builtIn(PipelineRequest request, Object body) {
        return encode(Catalog.FRAMES, request, header(request), body);
    }

    /** Encodes a {@link PipelineResponse.Body}, and returns any other response as it is. */
    public PipelineResponse encode(PipelineRequest request, PipelineResponse response) {
        return response instanceof PipelineResponse.Body record
                ? encode(request, header(request), record.body())
                : response;
    }

    PipelineResponse encode(PipelineRequest request, ResponseHeader header, Object body) {
        return encode(frames, request, header, body);
    }

    private static PipelineResponse encode(Frames frames, PipelineRequest request, ResponseHeader header, Object body) {
        ResponseFrame<?> frame = VersionLimits.toEncode(header, request.id().apiVersion(), body);
        return new PipelineResponse.Frame(
                ByteBuffer.wrap(frames.encodeResponse(request.id().apiKey(), frame.version(), header, frame.body())));
    }

    private static ResponseHeader header(PipelineRequest request) {
        return new ResponseHeader(request.id().correlationId());
    }

    /** Creates an error response, or closes the connection if no response can carry the error. */
    public PipelineResponse error(PipelineRequest request, KafkaError error) {
        if (request.id().apiKey() == ApiKeys.API_VERSIONS) {
            return builtIn(
                    request,
                    new ApiVersionsResponseBuilder().errorCode(error.code()).build());
        }
        try {
            return errors.create(request.decodeAgain(), request.id().apiVersion(), error)
                    .<PipelineResponse>map(PipelineResponse.Body::new)
                    .orElse(PipelineResponse.close());
        } catch (KafkaCodecException e) {
            LOG.log(
                    Level.WARNING,
                    "Cannot respond to " + request + " with " + error + ", so its connection is closed",
                    e);
            return PipelineResponse.close();
        }
    }

    /** Responds to a request whose record cannot be created, or closes the connection if no response can carry an error. */
    PipelineResponse invalid(PipelineRequest request, RuntimeException cause) {
        log.log(Level.INFO, "invalid " + request.id().apiKey(), () -> "Rejected the invalid " + request, cause);
        request.markFailed(Outcome.FAILED);
        try {
            return errors.createFrame(request.exchange().frame(), KafkaError.INVALID_REQUEST)
                    .<PipelineResponse>map(PipelineResponse.Frame::new)
                    .orElse(PipelineResponse.close());
        } catch (KafkaCodecException e) {
            // The bytes after the rejected value are malformed.
            return PipelineResponse.close();
        }
    }

    /** Logs the failure of a handler, and creates the response for it. */
    PipelineResponse failure(PipelineRequest request, Throwable cause) {
        LOG.log(Level.WARNING, "Failed to handle " + request, cause);
        request.markFailed(Outcome.FAILED);
        return error(request, KafkaError.UNKNOWN_SERVER_ERROR);
    }

    /** Puts an error into an existing response, or closes the connection if it has no place for one. */
    PipelineResponse mark(PipelineRequest request, PipelineResponse response, KafkaError error) {
        return body(request, response)
                .map(body -> errors.mark(body, request.id().apiVersion(), error)
                        .<PipelineResponse>map(PipelineResponse.Body::new)
                        .orElse(error == KafkaError.NONE ? response : PipelineResponse.close()))
                .orElse(response);
    }

    /** Changes the record of a response, if it has one. */
    PipelineResponse edit(PipelineRequest request, PipelineResponse response, UnaryOperator<Object> change) {
        return body(request, response)
                .map(change)
                .<PipelineResponse>map(PipelineResponse.Body::new)
                .orElse(response);
    }

    private Optional<Object> body(PipelineRequest request, PipelineResponse response) {
        if (response instanceof PipelineResponse.Frame frame) {
            return Optional.of(
                    request.exchange().response(frames, frame.bytes()).body());
        }
        return response instanceof PipelineResponse.Body record ? Optional.of(record.body()) : Optional.empty();
    }
}
