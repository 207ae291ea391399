package dev.wirecord.net.filter;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.entity.Entities;
import dev.wirecord.frame.Frames;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.net.internal.Catalog;

/** The thread-safe helpers that all connections of a chain share. */
record Codecs(CodecRegistry registry, Frames frames, ErrorResponses errors, Entities entities) {

    /** For the requests that the chain reads or sends itself, whatever records the user's registry has for them. */
    static final Codecs CATALOG = of(Catalog.REGISTRY);

    static Codecs of(CodecRegistry registry) {
        // Kafka's profile, so that a filter sees the values that the broker will see.
        Frames frames = new Frames(registry, ReadProfile.KAFKA, Catalog.LIMITS).withViews();
        return new Codecs(registry, frames, new ErrorResponses(registry), new Entities(registry));
    }

    boolean knows(RequestId id) {
        return registry.api(id.apiKey())
                .flatMap(Api::request)
                .filter(request -> request.versions().contains(id.apiVersion()))
                .isPresent();
    }
}
