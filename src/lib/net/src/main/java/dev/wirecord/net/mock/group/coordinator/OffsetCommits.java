package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitResponse;
import dev.wirecord.kafka.OffsetCommitResponseBuilder;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;

/** Handles OffsetCommit. */
final class OffsetCommits implements Handlers {

    private static final int FIRST_WITH_TOPIC_IDS = 10;
    private static final int FIRST_WITH_UNKNOWN_GROUPS = 9;

    private final Access access;
    private final OffsetStore store;

    OffsetCommits(Access access, OffsetStore store) {
        this.access = access;
        this.store = store;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(OffsetCommitRequest.class, this::commit);
    }

    private OffsetCommitResponse commit(OffsetCommitRequest request, MockRequestContext context) {
        int version = context.version();
        OffsetStore.Terms terms = new OffsetStore.Terms(
                version,
                false,
                version >= FIRST_WITH_TOPIC_IDS,
                version >= FIRST_WITH_UNKNOWN_GROUPS ? KafkaError.GROUP_ID_NOT_FOUND : KafkaError.ILLEGAL_GENERATION);

        return new OffsetCommitResponseBuilder()
                .topics(store.commit(
                        () -> access.require(context, request.groupId()),
                        request,
                        terms,
                        (partition, offset) ->
                                access.groups().offsets(request.groupId()).commit(partition, offset)))
                .build();
    }
}
