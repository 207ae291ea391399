package org.example.library;

import dev.wirecord.annotation.KafkaField;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** The superclass of the events. Its second tag was added after {@link Loaned} had taken tag 1. */
public abstract class BaseEvent {
    private UUID id;
    private Instant occurredAt;

    @KafkaField(tag = 0)
    private String traceId;

    @KafkaField(tag = 2)
    private String branch;

    public UUID getId() {
        return id;
    }

    public void setId(UUID id) {
        this.id = id;
    }

    public Instant getOccurredAt() {
        return occurredAt;
    }

    public void setOccurredAt(Instant occurredAt) {
        this.occurredAt = occurredAt;
    }

    public String getTraceId() {
        return traceId;
    }

    public void setTraceId(String traceId) {
        this.traceId = traceId;
    }

    public String getBranch() {
        return branch;
    }

    public void setBranch(String branch) {
        this.branch = branch;
    }

    abstract List<Object> ownValues();

    private List<Object> values() {
        return Arrays.asList(id, occurredAt, traceId, branch, ownValues());
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof BaseEvent event
                && event.getClass() == getClass()
                && event.values().equals(values());
    }

    @Override
    public final int hashCode() {
        return values().hashCode();
    }

    @Override
    public final String toString() {
        return getClass().getSimpleName() + values();
    }
}
