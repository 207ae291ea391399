package org.example.topicnamesandids;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.type.Uuids;
import java.util.UUID;
import javax.annotation.processing.Generated;

/**
 * Builds {@link TrimRequest.Topic}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class TrimRequest_TopicBuilder {
    private String name = "";

    private UUID topicId = Uuids.ZERO;

    private long offset = 0L;

    /**
     * Starts with every component at its default.
     */
    public TrimRequest_TopicBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static TrimRequest_TopicBuilder from(TrimRequest.Topic original) {
        return new TrimRequest_TopicBuilder()
                .name(original.name())
                .topicId(original.topicId())
                .offset(original.offset());
    }

    /**
     * its name
     */
    public TrimRequest_TopicBuilder name(String name) {
        this.name = name;
        return this;
    }

    /**
     * its id
     */
    public TrimRequest_TopicBuilder topicId(UUID topicId) {
        this.topicId = topicId;
        return this;
    }

    /**
     * the first offset to keep
     */
    public TrimRequest_TopicBuilder offset(long offset) {
        this.offset = offset;
        return this;
    }

    /**
     * The record.
     */
    public TrimRequest.Topic build() {
        return new TrimRequest.Topic(name, topicId, offset);
    }

    static final long WIRECORD_SOURCE_HASH = 0x9fc3ce045de4ae9fL;
}
