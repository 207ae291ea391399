package dev.wirecord.junit;

import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.TxnOffsetCommitRequest;
import java.util.Optional;

/** The group member that commits offsets. */
record GroupMember(String groupId, String memberId) {

    /** Returns the member of a commit; empty for a consumer with manually assigned partitions, which cannot be fenced. */
    static Optional<GroupMember> of(Object request) {
        if (request instanceof OffsetCommitRequest commit && !commit.memberId().isEmpty()) {
            return Optional.of(new GroupMember(commit.groupId(), commit.memberId()));
        }
        if (request instanceof TxnOffsetCommitRequest commit
                && !commit.memberId().isEmpty()) {
            return Optional.of(new GroupMember(commit.groupId(), commit.memberId()));
        }
        return Optional.empty();
    }
}
