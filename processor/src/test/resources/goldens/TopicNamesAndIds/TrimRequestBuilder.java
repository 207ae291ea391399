package org.example.topicnamesandids;

import dev.wirecord.annotation.WirecordGenerated;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link TrimRequest}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class TrimRequestBuilder {
    private List<TrimRequest.Topic> topics = List.of();

    /**
     * Starts with every component at its default.
     */
    public TrimRequestBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static TrimRequestBuilder from(TrimRequest original) {
        return new TrimRequestBuilder()
                .topics(original.topics());
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static TrimRequest_TopicBuilder change(TrimRequest.Topic original) {
        return TrimRequest_TopicBuilder.from(original);
    }

    /**
     * the topics
     */
    public TrimRequestBuilder topics(List<TrimRequest.Topic> topics) {
        this.topics = topics;
        return this;
    }

    /**
     * The record.
     */
    public TrimRequest build() {
        return new TrimRequest(topics);
    }

    static final long WIRECORD_SOURCE_HASH = 0x4726351d02cf8c7bL;
}
