package dev.wirecord.net.internal.dispatch;

import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.net.internal.Catalog;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads and changes the messages of Kafka's APIs as the catalog's records, whatever records the registry has for them. */
final class CatalogRecords {

    private final Dispatcher dispatcher;

    CatalogRecords(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    /** Returns the catalog's record of a request; empty if it is malformed, or not Kafka's API in a version of Kafka's. */
    Optional<Object> body(PipelineRequest request) {
        if (!dispatcher.knows(request.id()) || !dispatcher.guards().isReadableWithCatalog(request.id())) {
            return Optional.empty();
        }
        int apiKey = request.id().apiKey();
        try {
            // The registry's record is cached, so it is preferred if it is the catalog's.
            return Optional.of(
                    dispatcher.registry().request(apiKey).equals(Catalog.REGISTRY.request(apiKey))
                            ? request.decode().body()
                            : request.exchange()
                                    .request(Catalog.LENIENT_FRAMES.withViews())
                                    .body());
        } catch (KafkaCodecException e) {
            // A proxy forwards what it cannot decode.
            return Optional.empty();
        }
    }

    /** Derives a request with the same header and another record of the catalog. */
    PipelineRequest derive(PipelineRequest request, Object body) {
        return request.derive(ByteBuffer.wrap(Catalog.LENIENT_FRAMES.encodeRequest(
                Catalog.LENIENT_FRAMES.decodeRequestHeader(request.exchange().frame()), body)));
    }

    /** Changes the record of a response, if it has one. */
    <R> PipelineResponse edit(
            PipelineRequest request, PipelineResponse response, Class<R> type, UnaryOperator<R> change) {
        if (response instanceof PipelineResponse.Body record && type.isInstance(record.body())) {
            return new PipelineResponse.Body(change.apply(type.cast(record.body())));
        }
        if (!(dispatcher.responses().encode(request, response) instanceof PipelineResponse.Frame frame)) {
            return response;
        }
        Object body = request.exchange()
                .response(Catalog.LENIENT_FRAMES, frame.bytes())
                .body();
        return ResponseFactory.builtIn(request, change.apply(type.cast(body)));
    }
}
