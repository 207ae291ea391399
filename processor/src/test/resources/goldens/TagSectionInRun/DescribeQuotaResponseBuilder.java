package org.example.tagsectioninrun;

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
    private List<DescribeQuotaResponse.Quota> quotas = List.of();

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
                .quotas(original.quotas());
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static DescribeQuotaResponse_QuotaBuilder change(DescribeQuotaResponse.Quota original) {
        return DescribeQuotaResponse_QuotaBuilder.from(original);
    }

    /**
     * the quotas
     */
    public DescribeQuotaResponseBuilder quotas(List<DescribeQuotaResponse.Quota> quotas) {
        this.quotas = quotas;
        return this;
    }

    /**
     * The record.
     */
    public DescribeQuotaResponse build() {
        return new DescribeQuotaResponse(quotas);
    }

    static final long WIRECORD_SOURCE_HASH = 0xd8a850e84163717bL;
}
