package org.example.commonstruct;

import dev.wirecord.annotation.WirecordGenerated;
import javax.annotation.processing.Generated;

/**
 * Builds {@link GateLog.Car}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class GateLog_CarBuilder {
    private String plate = "";

    /**
     * Starts with every component at its default.
     */
    public GateLog_CarBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static GateLog_CarBuilder from(GateLog.Car original) {
        return new GateLog_CarBuilder()
                .plate(original.plate());
    }

    /**
     * its number plate
     */
    public GateLog_CarBuilder plate(String plate) {
        this.plate = plate;
        return this;
    }

    /**
     * The record.
     */
    public GateLog.Car build() {
        return new GateLog.Car(plate);
    }

    static final long WIRECORD_SOURCE_HASH = 0x94773e0dcb2458daL;
}
