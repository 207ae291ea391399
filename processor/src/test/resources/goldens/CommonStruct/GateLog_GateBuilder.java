package org.example.commonstruct;

import dev.wirecord.annotation.WirecordGenerated;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link GateLog.Gate}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class GateLog_GateBuilder {
    private String street = "";

    private List<GateLog.Car> cars = List.of();

    /**
     * Starts with every component at its default.
     */
    public GateLog_GateBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static GateLog_GateBuilder from(GateLog.Gate original) {
        return new GateLog_GateBuilder()
                .street(original.street())
                .cars(original.cars());
    }

    /**
     * the street that it is in
     */
    public GateLog_GateBuilder street(String street) {
        this.street = street;
        return this;
    }

    /**
     * the cars that passed
     */
    public GateLog_GateBuilder cars(List<GateLog.Car> cars) {
        this.cars = cars;
        return this;
    }

    /**
     * The record.
     */
    public GateLog.Gate build() {
        return new GateLog.Gate(street, cars);
    }

    static final long WIRECORD_SOURCE_HASH = 0x1146fd1bb5e54f65L;
}
