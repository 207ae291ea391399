package org.example.commonstruct;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.error.InvalidValueException;
import java.util.Collections;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link GateLog}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class GateLogBuilder {
    /**
     * Empty until it is set: the record may refuse its own default.
     */
    private List<GateLog.Gate> gate = List.of();

    private List<GateLog.Car> cars = List.of();

    /**
     * Starts with every component at its default.
     */
    public GateLogBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static GateLogBuilder from(GateLog original) {
        return new GateLogBuilder()
                .gate(original.gate())
                .cars(original.cars());
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static GateLog_GateBuilder change(GateLog.Gate original) {
        return GateLog_GateBuilder.from(original);
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static GateLog_CarBuilder change(GateLog.Car original) {
        return GateLog_CarBuilder.from(original);
    }

    /**
     * the gate
     */
    public GateLogBuilder gate(GateLog.Gate gate) {
        this.gate = Collections.singletonList(gate);
        return this;
    }

    /**
     * the cars that wait
     */
    public GateLogBuilder cars(List<GateLog.Car> cars) {
        this.cars = cars;
        return this;
    }

    /**
     * The record.
     */
    public GateLog build() {
        return new GateLog(gate.isEmpty() ? defaultGate() : gate.get(0), cars);
    }

    private static GateLog.Gate defaultGate() {
        try {
            return new GateLog.Gate("", List.of());
        } catch (RuntimeException e) {
            throw InvalidValueException.refusedDefault(GateLog.Gate.class, e);
        }
    }

    static final long WIRECORD_SOURCE_HASH = 0x78e6ccadcdf71966L;
}
