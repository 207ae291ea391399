package dev.wirecord.net.internal.fetch;

import dev.wirecord.kafka.ShareFetchRequest;
import org.jspecify.annotations.Nullable;

/** The owner of a share session. */
record SessionOwner(@Nullable String groupId, @Nullable String memberId) {

    static SessionOwner of(ShareFetchRequest request) {
        return new SessionOwner(request.groupId(), request.memberId());
    }

    /** Returns whether a request continues this member's session. Epoch 0 opens a new one, and -1 closes it. */
    boolean isContinuedBy(ShareFetchRequest request) {
        return request.shareSessionEpoch() > 0 && equals(of(request));
    }
}
