package org.example.keyedstruct;

import dev.wirecord.annotation.WirecordGenerated;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link AlterQuotaRequest}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class AlterQuotaRequestBuilder {
    private List<AlterQuotaRequest.Entry> entries = List.of();

    /**
     * Starts with every component at its default.
     */
    public AlterQuotaRequestBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static AlterQuotaRequestBuilder from(AlterQuotaRequest original) {
        return new AlterQuotaRequestBuilder()
                .entries(original.entries());
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static AlterQuotaRequest_EntryBuilder change(AlterQuotaRequest.Entry original) {
        return AlterQuotaRequest_EntryBuilder.from(original);
    }

    /**
     * the quotas, at most one for each place
     */
    public AlterQuotaRequestBuilder entries(List<AlterQuotaRequest.Entry> entries) {
        this.entries = entries;
        return this;
    }

    /**
     * The record.
     */
    public AlterQuotaRequest build() {
        return new AlterQuotaRequest(entries);
    }

    static final long WIRECORD_SOURCE_HASH = 0x2c4871a49b1add1fL;
}
