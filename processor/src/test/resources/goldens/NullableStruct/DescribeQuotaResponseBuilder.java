package org.example.nullablestruct;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.error.InvalidValueException;
import java.util.Collections;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link DescribeQuotaResponse}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class DescribeQuotaResponseBuilder {
    /**
     * Empty until it is set: the record may refuse its own default.
     */
    private List<DescribeQuotaResponse.Quota> quota = List.of();

    /**
     * Empty until it is set: the record may refuse its own default.
     */
    private List<DescribeQuotaResponse.Quota> former = List.of();

    /**
     * Empty until it is set: the record may refuse its own default.
     */
    private List<DescribeQuotaResponse.Quota> limit = List.of();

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
                .quota(original.quota())
                .former(original.former())
                .limit(original.limit());
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static DescribeQuotaResponse_QuotaBuilder change(DescribeQuotaResponse.Quota original) {
        return DescribeQuotaResponse_QuotaBuilder.from(original);
    }

    /**
     * the quota, null when there is none
     */
    public DescribeQuotaResponseBuilder quota(DescribeQuotaResponse.Quota quota) {
        this.quota = Collections.singletonList(quota);
        return this;
    }

    /**
     * the quota before, from the version on that allows null
     */
    public DescribeQuotaResponseBuilder former(DescribeQuotaResponse.Quota former) {
        this.former = Collections.singletonList(former);
        return this;
    }

    /**
     * the highest quota, with a struct as its default although it can be null
     */
    public DescribeQuotaResponseBuilder limit(DescribeQuotaResponse.Quota limit) {
        this.limit = Collections.singletonList(limit);
        return this;
    }

    /**
     * The record.
     */
    public DescribeQuotaResponse build() {
        return new DescribeQuotaResponse(quota.isEmpty() ? defaultQuota() : quota.get(0),
                former.isEmpty() ? defaultQuota() : former.get(0),
                limit.isEmpty() ? defaultQuota() : limit.get(0));
    }

    private static DescribeQuotaResponse.Quota defaultQuota() {
        try {
            return new DescribeQuotaResponse.Quota(-1L);
        } catch (RuntimeException e) {
            throw InvalidValueException.refusedDefault(DescribeQuotaResponse.Quota.class, e);
        }
    }

    static final long WIRECORD_SOURCE_HASH = 0x21b571fc896159ccL;
}
