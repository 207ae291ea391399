package org.example.fixedsize;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.type.Uuids;
import java.time.Instant;
import java.util.UUID;
import javax.annotation.processing.Generated;

/**
 * Builds {@link SessionKey}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class SessionKeyBuilder {
    private UUID user = Uuids.ZERO;

    private Instant start = Instant.ofEpochMilli(0L);

    private boolean mobile = false;

    /**
     * Starts with every component at its default.
     */
    public SessionKeyBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static SessionKeyBuilder from(SessionKey original) {
        return new SessionKeyBuilder()
                .user(original.user())
                .start(original.start())
                .mobile(original.mobile());
    }

    /**
     * the user
     */
    public SessionKeyBuilder user(UUID user) {
        this.user = user;
        return this;
    }

    /**
     * when the session started. Milliseconds since 1970-01-01T00:00Z.
     */
    public SessionKeyBuilder start(Instant start) {
        this.start = start;
        return this;
    }

    /**
     * whether the device is mobile
     */
    public SessionKeyBuilder mobile(boolean mobile) {
        this.mobile = mobile;
        return this;
    }

    /**
     * The record.
     */
    public SessionKey build() {
        return new SessionKey(user, start, mobile);
    }

    static final long WIRECORD_SOURCE_HASH = 0x47150d6af32038afL;
}
