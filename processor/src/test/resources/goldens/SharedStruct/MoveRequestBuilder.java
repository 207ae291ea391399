package org.example.sharedstruct;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.error.InvalidValueException;
import java.util.Collections;
import java.util.List;
import javax.annotation.processing.Generated;

/**
 * Builds {@link MoveRequest}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class MoveRequestBuilder {
    /**
     * Empty until it is set: the record may refuse its own default.
     */
    private List<Broker> from = List.of();

    /**
     * Empty until it is set: the record may refuse its own default.
     */
    private List<Broker> to = List.of();

    private List<Broker> others = List.of();

    /**
     * Starts with every component at its default.
     */
    public MoveRequestBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static MoveRequestBuilder from(MoveRequest original) {
        return new MoveRequestBuilder()
                .from(original.from())
                .to(original.to())
                .others(original.others());
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static BrokerBuilder change(Broker original) {
        return BrokerBuilder.from(original);
    }

    /**
     * where they are
     */
    public MoveRequestBuilder from(Broker from) {
        this.from = Collections.singletonList(from);
        return this;
    }

    /**
     * where they shall be
     */
    public MoveRequestBuilder to(Broker to) {
        this.to = Collections.singletonList(to);
        return this;
    }

    /**
     * where they may be as well
     */
    public MoveRequestBuilder others(List<Broker> others) {
        this.others = others;
        return this;
    }

    /**
     * The record.
     */
    public MoveRequest build() {
        return new MoveRequest(from.isEmpty() ? defaultBrokerPlace() : from.get(0),
                to.isEmpty() ? defaultBrokerPlace() : to.get(0), others);
    }

    private static Broker defaultBrokerPlace() {
        try {
            return new Broker(0, null);
        } catch (RuntimeException e) {
            throw InvalidValueException.refusedDefault(Broker.class, e);
        }
    }

    static final long WIRECORD_SOURCE_HASH = 0x70c0eee897d8d30eL;
}
