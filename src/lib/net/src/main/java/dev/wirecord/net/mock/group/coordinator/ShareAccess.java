package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import dev.wirecord.net.mock.group.share.Acknowledgement;
import dev.wirecord.net.mock.group.share.ShareGroup;
import dev.wirecord.net.mock.group.share.SharePartition;
import dev.wirecord.net.mock.group.share.ShareSession;
import dev.wirecord.net.mock.group.share.ShareSessions;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.type.Uuids;
import java.util.List;
import java.util.Optional;

/** The logic shared by ShareFetch and ShareAcknowledge. */
record ShareAccess(Cluster cluster, Groups groups, ShareSessions sessions, GroupSettings settings, Topics topics) {

    Optional<ShareGroup> lookUp(String groupId) {
        return groups.find(groupId).filter(ShareGroup.class::isInstance).map(ShareGroup.class::cast);
    }

    ShareGroup find(String groupId) {
        return lookUp(groupId)
                .orElseThrow(() -> new ApiErrorException(
                        KafkaError.GROUP_ID_NOT_FOUND, "share group \"" + groupId + "\" does not exist"));
    }

    /** Creates an empty share group. */
    ShareGroup create(String groupId) {
        return groups.put(
                groupId,
                new ShareGroup(
                        groups.timer(groupId), groups, () -> settings.share(groupId), new ReadableTopics(topics)));
    }

    int lockTimeoutMs(ShareSession session) {
        return (int) settings.share(session.owner().groupId()).recordLock().toMillis();
    }

    /** Applies the acknowledgements for one partition, and returns NONE or the error that the client gets. */
    KafkaError acknowledge(
            ShareSession session, TopicIdPartition id, List<Acknowledgement> batches, boolean allowsRenew) {
        if (topics.find(id.topicId()).isEmpty()) {
            return KafkaError.UNKNOWN_TOPIC_ID;
        }
        if (!Acknowledgement.areValid(batches, allowsRenew)) {
            return KafkaError.INVALID_REQUEST;
        }
        return lookUp(session.owner().groupId())
                .flatMap(group -> group.find(id))
                .map(records -> acknowledge(session.owner(), id, records, batches))
                // If the state was deleted during the session, Kafka fails to persist the acknowledgements.
                .orElse(
                        session.wasFetched(id)
                                ? KafkaError.UNKNOWN_SERVER_ERROR
                                : KafkaError.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private KafkaError acknowledge(
            ShareSessions.Owner owner, TopicIdPartition id, SharePartition records, List<Acknowledgement> batches) {
        if (cluster.isStrict() && !records.isLoadedOn(owner.broker())) {
            // Not NOT_LEADER_OR_FOLLOWER: Kafka only looks among the share-partitions that the broker has loaded.
            return KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return canPersist(owner.groupId(), id)
                ? records.acknowledge(owner.memberId(), batches)
                : KafkaError.COORDINATOR_NOT_AVAILABLE;
    }

    /** Returns whether the share coordinator of a share-partition can write its state. */
    boolean canPersist(String groupId, TopicIdPartition id) {
        return cluster.canWrite(
                Coordination.SHARE, groupId + ":" + Uuids.toBase64(id.topicId()) + ":" + id.partition());
    }
}
