package org.example;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link Parcel}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class ParcelBuilder {
    private Long orderId = null;

    private String carrier = null;

    private List<String> stops = null;

    private TaggedFields unknown = TaggedFields.EMPTY;

    /**
     * Starts with every component at its default.
     */
    public ParcelBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static ParcelBuilder from(Parcel original) {
        return new ParcelBuilder()
                .orderId(original.orderId())
                .carrier(original.carrier())
                .stops(original.stops())
                .unknown(original.unknown());
    }

    public ParcelBuilder orderId(Long orderId) {
        this.orderId = orderId;
        return this;
    }

    public ParcelBuilder carrier(String carrier) {
        this.carrier = carrier;
        return this;
    }

    public ParcelBuilder stops(List<String> stops) {
        this.stops = stops;
        return this;
    }

    /**
     * Tagged fields that the record does not know.
     */
    public ParcelBuilder unknown(TaggedFields unknown) {
        this.unknown = unknown;
        return this;
    }

    /**
     * The record.
     */
    public Parcel build() {
        return new Parcel(orderId, carrier, stops, unknown);
    }

    static final long WIRECORD_SOURCE_HASH = 0xbb2aaf5e445270e6L;
}
