package org.example.nestedstruct;

import dev.wirecord.annotation.WirecordGenerated;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link DescribeQuotaResponse}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class DescribeQuotaResponseBuilder {
    private int throttleTimeMs = 0;

    private List<DescribeQuotaResponse.Topic> topics = List.of();

    /**
     * Starts with every component at its default.
     */
    public DescribeQuotaResponseBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static DescribeQuotaResponseBuilder from(DescribeQuotaResponse original) {
        return new DescribeQuotaResponseBuilder()
                .throttleTimeMs(original.throttleTimeMs())
                .topics(original.topics());
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static DescribeQuotaResponse_TopicBuilder change(DescribeQuotaResponse.Topic original) {
        return DescribeQuotaResponse_TopicBuilder.from(original);
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static DescribeQuotaResponse_PartitionBuilder change(
            DescribeQuotaResponse.Partition original) {
        return DescribeQuotaResponse_PartitionBuilder.from(original);
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static DescribeQuotaResponse_RangeBuilder change(DescribeQuotaResponse.Range original) {
        return DescribeQuotaResponse_RangeBuilder.from(original);
    }

    /**
     * how long the request was held back
     */
    public DescribeQuotaResponseBuilder throttleTimeMs(int throttleTimeMs) {
        this.throttleTimeMs = throttleTimeMs;
        return this;
    }

    /**
     * the topics
     */
    public DescribeQuotaResponseBuilder topics(List<DescribeQuotaResponse.Topic> topics) {
        this.topics = topics;
        return this;
    }

    /**
     * The record.
     */
    public DescribeQuotaResponse build() {
        return new DescribeQuotaResponse(throttleTimeMs, topics);
    }

    static final long WIRECORD_SOURCE_HASH = 0x0d7b832dccc0b98cL;
}
