package org.example.nestedstruct;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.error.InvalidValueException;
import java.util.Collections;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link DescribeQuotaResponse.Partition}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class DescribeQuotaResponse_PartitionBuilder {
    private int index = 0;

    private long limit = -1L;

    /**
     * Empty until it is set: the record may refuse its own default.
     */
    private List<DescribeQuotaResponse.Range> range = List.of();

    /**
     * Starts with every component at its default.
     */
    public DescribeQuotaResponse_PartitionBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static DescribeQuotaResponse_PartitionBuilder from(
            DescribeQuotaResponse.Partition original) {
        return new DescribeQuotaResponse_PartitionBuilder()
                .index(original.index())
                .limit(original.limit())
                .range(original.range());
    }

    /**
     * the partition's number
     */
    public DescribeQuotaResponse_PartitionBuilder index(int index) {
        this.index = index;
        return this;
    }

    /**
     * bytes in each second
     */
    public DescribeQuotaResponse_PartitionBuilder limit(long limit) {
        this.limit = limit;
        return this;
    }

    /**
     * where the limit holds
     */
    public DescribeQuotaResponse_PartitionBuilder range(DescribeQuotaResponse.Range range) {
        this.range = Collections.singletonList(range);
        return this;
    }

    /**
     * The record.
     */
    public DescribeQuotaResponse.Partition build() {
        return new DescribeQuotaResponse.Partition(index, limit,
                range.isEmpty() ? defaultRange() : range.get(0));
    }

    private static DescribeQuotaResponse.Range defaultRange() {
        try {
            return new DescribeQuotaResponse.Range(0L, 0L);
        } catch (RuntimeException e) {
            throw InvalidValueException.refusedDefault(DescribeQuotaResponse.Range.class, e);
        }
    }

    static final long WIRECORD_SOURCE_HASH = 0xf0fac045dc5233fcL;
}
