package dev.wirecord.conversation;

import java.util.Optional;

/**
 * The error codes of Kafka 4.4: every {@code int16} in a response whose name ends in {@code ErrorCode} is one of them.
 */
public enum KafkaError {
    UNKNOWN_SERVER_ERROR(-1, false, "The broker failed unexpectedly; see its log for details."),
    NONE(0, false, "No error."),
    OFFSET_OUT_OF_RANGE(
            1,
            false,
            "The partition has no record at that offset: it was deleted, or nothing has been written there yet."),
    CORRUPT_MESSAGE(2, true, "A record batch is corrupt: its checksum or size is invalid."),
    UNKNOWN_TOPIC_OR_PARTITION(3, true, "The topic or partition does not exist, or this broker has no replica of it."),
    INVALID_FETCH_SIZE(4, false, "The requested fetch size is invalid."),
    LEADER_NOT_AVAILABLE(5, true, "The partition has no leader at the moment; a new one is being elected."),
    NOT_LEADER_OR_FOLLOWER(
            6,
            true,
            "Another broker leads the partition, or this one has no replica of it; the client must refresh its metadata."),
    REQUEST_TIMED_OUT(7, true, "The operation exceeded the request's timeout."),
    BROKER_NOT_AVAILABLE(8, false, "The broker that is needed is not running."),
    REPLICA_NOT_AVAILABLE(9, true, "This broker should have a replica of the partition but cannot serve it yet."),
    MESSAGE_TOO_LARGE(10, false, "A record batch is larger than the topic accepts."),
    STALE_CONTROLLER_EPOCH(11, false, "The request comes from a controller that has been replaced."),
    OFFSET_METADATA_TOO_LARGE(12, false, "The metadata of the committed offset exceeds the broker's limit."),
    NETWORK_EXCEPTION(13, true, "The connection closed before the response arrived; clients report this themselves."),
    COORDINATOR_LOAD_IN_PROGRESS(14, true, "The coordinator has just taken over and is still reading its state."),
    COORDINATOR_NOT_AVAILABLE(15, true, "The group or transaction has no coordinator at the moment."),
    NOT_COORDINATOR(
            16, true, "Another broker coordinates the group or transaction; the client has to look it up again."),
    INVALID_TOPIC_EXCEPTION(17, false, "The topic's name is not allowed, or clients may not write to the topic."),
    RECORD_LIST_TOO_LARGE(18, false, "A record batch does not fit into a segment of the log."),
    NOT_ENOUGH_REPLICAS(
            19, true, "Nothing was written, because too few replicas are in sync for the topic's min.insync.replicas."),
    NOT_ENOUGH_REPLICAS_AFTER_APPEND(
            20, true, "The records were written, but too few replicas were in sync to confirm them."),
    INVALID_REQUIRED_ACKS(21, false, "The producer's acks must be 0, 1 or all (-1)."),
    ILLEGAL_GENERATION(22, false, "The member refers to a stale generation of the group."),
    INCONSISTENT_GROUP_PROTOCOL(
            23, false, "The member and the rest of the group have no assignment strategy in common, or it named none."),
    INVALID_GROUP_ID(24, false, "The group id is empty or cannot be used here."),
    UNKNOWN_MEMBER_ID(
            25, false, "The group has no member with this id; it may have been removed for not sending heartbeats."),
    INVALID_SESSION_TIMEOUT(26, false, "The session timeout is shorter or longer than the broker allows."),
    REBALANCE_IN_PROGRESS(27, false, "The group is rebalancing, and every member must rejoin."),
    INVALID_COMMIT_OFFSET_SIZE(28, false, "The committed offsets do not fit into one record of the offsets topic."),
    TOPIC_AUTHORIZATION_FAILED(29, false, "The user has no permission for this operation on the topic."),
    GROUP_AUTHORIZATION_FAILED(30, false, "The user has no permission for this operation on the group."),
    CLUSTER_AUTHORIZATION_FAILED(31, false, "The user has no permission for this operation on the cluster."),
    INVALID_TIMESTAMP(32, false, "A record's timestamp is too far from the broker's clock for this topic."),
    UNSUPPORTED_SASL_MECHANISM(33, false, "The broker does not offer the SASL mechanism that the client chose."),
    ILLEGAL_SASL_STATE(34, false, "The connection is at another step of its authentication than the request assumes."),
    UNSUPPORTED_VERSION(
            35, false, "The broker does not support this version of the request, or of a feature that it needs."),
    TOPIC_ALREADY_EXISTS(36, false, "There is already a topic with this name."),
    INVALID_PARTITIONS(37, false, "A topic cannot have this number of partitions."),
    INVALID_REPLICATION_FACTOR(
            38, false, "There are too few brokers for this many replicas, or the number is below 1."),
    INVALID_REPLICA_ASSIGNMENT(39, false, "The requested replica assignment is invalid."),
    INVALID_CONFIG(40, false, "A config has an unknown name or an invalid value."),
    NOT_CONTROLLER(41, true, "Only the active controller can do this, and this node is not it."),
    INVALID_REQUEST(42, false, "The request is inconsistent or incomplete; the broker's log may have details."),
    UNSUPPORTED_FOR_MESSAGE_FORMAT(
            43, false, "The partition's records are stored in a format that is too old for this."),
    POLICY_VIOLATION(44, false, "A policy that the cluster's operators installed forbids this."),
    OUT_OF_ORDER_SEQUENCE_NUMBER(45, false, "The producer's sequence numbers have a gap before this batch."),
    DUPLICATE_SEQUENCE_NUMBER(46, false, "The broker already has this batch."),
    INVALID_PRODUCER_EPOCH(
            47, false, "The producer uses an old epoch, so another one has probably taken over from it."),
    INVALID_TXN_STATE(48, false, "The transaction is not in a state that allows this step."),
    INVALID_PRODUCER_ID_MAPPING(49, false, "The transactional id now belongs to another producer id."),
    INVALID_TRANSACTION_TIMEOUT(
            50, false, "The transaction's timeout is not positive, or longer than the broker allows."),
    CONCURRENT_TRANSACTIONS(51, true, "The previous step of the same transaction is still being completed."),
    TRANSACTION_COORDINATOR_FENCED(
            52, false, "The transaction's markers come from a coordinator that has been replaced."),
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED(53, false, "The user has no permission to use this transactional id."),
    SECURITY_DISABLED(54, false, "The cluster has no authorizer, so it has no ACLs to show or change."),
    OPERATION_NOT_ATTEMPTED(55, false, "The broker skipped this part of the request, because another part had failed."),
    KAFKA_STORAGE_ERROR(56, true, "The disk that holds the partition has failed."),
    LOG_DIR_NOT_FOUND(57, false, "The broker has no log directory with this path."),
    SASL_AUTHENTICATION_FAILED(58, false, "The broker did not accept the client's credentials."),
    UNKNOWN_PRODUCER_ID(
            59,
            false,
            "The broker remembers nothing about this producer, for example because its records have expired."),
    REASSIGNMENT_IN_PROGRESS(60, false, "The partition's replicas are already being moved."),
    DELEGATION_TOKEN_AUTH_DISABLED(61, false, "The cluster does not use delegation tokens."),
    DELEGATION_TOKEN_NOT_FOUND(62, false, "There is no such delegation token."),
    DELEGATION_TOKEN_OWNER_MISMATCH(63, false, "The user neither owns the delegation token nor may renew it."),
    DELEGATION_TOKEN_REQUEST_NOT_ALLOWED(
            64,
            false,
            "Delegation tokens are managed only over connections that were authenticated by something else."),
    DELEGATION_TOKEN_AUTHORIZATION_FAILED(
            65, false, "The user has no permission for this operation on the delegation token."),
    DELEGATION_TOKEN_EXPIRED(66, false, "The delegation token has expired."),
    INVALID_PRINCIPAL_TYPE(67, false, "Principals of this type cannot be used here."),
    NON_EMPTY_GROUP(68, false, "The group still has members."),
    GROUP_ID_NOT_FOUND(69, false, "There is no group with this id."),
    FETCH_SESSION_ID_NOT_FOUND(
            70, true, "The broker no longer has the fetch session; the client starts another with a full fetch."),
    INVALID_FETCH_SESSION_EPOCH(71, true, "A request of the fetch session was lost or came twice."),
    LISTENER_NOT_FOUND(
            72, true, "The partition's leader does not listen under the listener name that the client uses."),
    TOPIC_DELETION_DISABLED(73, false, "The cluster is configured to keep its topics."),
    FENCED_LEADER_EPOCH(74, true, "The client has older information about the partition's leader than the broker."),
    UNKNOWN_LEADER_EPOCH(75, true, "The client has newer information about the partition's leader than the broker."),
    UNSUPPORTED_COMPRESSION_TYPE(
            76, false, "The records are compressed in a way that the request's version or the topic does not allow."),
    STALE_BROKER_EPOCH(77, false, "The broker has registered again since it sent this request."),
    OFFSET_NOT_AVAILABLE(78, true, "The partition's new leader does not know yet which offsets are committed."),
    MEMBER_ID_REQUIRED(
            79, false, "The coordinator has assigned an id to the new member, which has to join again with it."),
    PREFERRED_LEADER_NOT_AVAILABLE(
            80, true, "The replica that should lead the partition is not running or not in sync."),
    GROUP_MAX_SIZE_REACHED(81, false, "The group has as many members as the broker allows."),
    FENCED_INSTANCE_ID(82, false, "Another member with the same group.instance.id has fenced this one."),
    ELIGIBLE_LEADERS_NOT_AVAILABLE(83, true, "No replica that may lead the partition is running."),
    ELECTION_NOT_NEEDED(84, true, "The partition already has the leader that an election would choose."),
    NO_REASSIGNMENT_IN_PROGRESS(
            85, false, "No replicas of the partition are being moved, so there is nothing to cancel."),
    GROUP_SUBSCRIBED_TO_TOPIC(86, false, "The group still reads the topic, so its offsets cannot be deleted."),
    INVALID_RECORD(
            87, false, "A record failed the broker's validation, for example for a missing key in a compacted topic."),
    UNSTABLE_OFFSET_COMMIT(88, true, "A transaction that commits offsets of the partition has not ended yet."),
    THROTTLING_QUOTA_EXCEEDED(
            89, true, "The client has created or deleted more partitions than its quota allows for now."),
    PRODUCER_FENCED(90, false, "A newer producer with the same transactional id has fenced this one."),
    RESOURCE_NOT_FOUND(
            91, false, "The request refers to something that does not exist, such as a user without credentials."),
    DUPLICATE_RESOURCE(92, false, "The request names the same resource twice."),
    UNACCEPTABLE_CREDENTIAL(
            93, false, "The new credentials break a rule, such as too few iterations or an empty user name."),
    INCONSISTENT_VOTER_SET(94, false, "One of the two controllers is not a voter in the view of the other."),
    INVALID_UPDATE_VERSION(95, false, "The feature cannot be set to this level."),
    FEATURE_UPDATE_FAILED(96, false, "The controller could not store the new feature levels."),
    PRINCIPAL_DESERIALIZATION_FAILURE(
            97, false, "The controller could not deserialize the principal of a forwarded request."),
    SNAPSHOT_NOT_FOUND(98, false, "The node no longer has this snapshot of the metadata."),
    POSITION_OUT_OF_RANGE(99, false, "The snapshot has no byte at this position."),
    UNKNOWN_TOPIC_ID(
            100, true, "No topic with this id is known to the broker; it may have been deleted, or be very new."),
    DUPLICATE_BROKER_REGISTRATION(101, false, "Another running broker uses the same id."),
    BROKER_ID_NOT_REGISTERED(102, false, "No broker is registered with this id."),
    INCONSISTENT_TOPIC_ID(
            103, true, "The topic was deleted and created again, so the broker and the request mean different ones."),
    INCONSISTENT_CLUSTER_ID(104, false, "The request is meant for another cluster."),
    TRANSACTIONAL_ID_NOT_FOUND(105, false, "No transaction is known for this transactional id."),
    FETCH_SESSION_TOPIC_ID_ERROR(106, true, "One fetch session used both names and ids for its topics."),
    INELIGIBLE_REPLICA(
            107, false, "A replica that should count as in sync is on a broker that is fenced or shutting down."),
    NEW_LEADER_ELECTED(108, false, "The partition was changed as requested, which made another replica its leader."),
    OFFSET_MOVED_TO_TIERED_STORAGE(
            109, false, "These records are no longer on the leader's disk, only in remote storage."),
    FENCED_MEMBER_EPOCH(110, false, "The member was fenced, and must give up its partitions and rejoin."),
    UNRELEASED_INSTANCE_ID(111, false, "Another member still uses this group.instance.id and has to leave first."),
    UNSUPPORTED_ASSIGNOR(112, false, "The group's coordinator does not support the requested assignor."),
    STALE_MEMBER_EPOCH(113, false, "The member's epoch has changed; the next heartbeat tells it the new one."),
    MISMATCHED_ENDPOINT_TYPE(
            114, false, "The request is for a controller and went to a broker, or the other way round."),
    UNSUPPORTED_ENDPOINT_TYPE(115, false, "The node cannot list endpoints of this type."),
    UNKNOWN_CONTROLLER_ID(116, false, "The cluster has no controller with this id."),
    UNKNOWN_SUBSCRIPTION_ID(117, false, "The client sent metrics for a subscription that has changed since."),
    TELEMETRY_TOO_LARGE(118, false, "The client sent more metrics at once than the broker accepts."),
    INVALID_REGISTRATION(119, false, "The controller does not accept the details with which a node registers."),
    TRANSACTION_ABORTABLE(120, false, "The transaction cannot be completed; after aborting it the producer can go on."),
    INVALID_RECORD_STATE(
            121,
            false,
            "The records can no longer be acknowledged by this consumer, for example because its lock has expired."),
    SHARE_SESSION_NOT_FOUND(122, true, "The broker no longer has the share session; the consumer starts another."),
    INVALID_SHARE_SESSION_EPOCH(123, true, "A request of the share session was lost or came twice."),
    FENCED_STATE_EPOCH(124, false, "The share group's state has a newer epoch than the request."),
    INVALID_VOTER_KEY(125, false, "The id and directory of the voter do not belong to the receiving node."),
    DUPLICATE_VOTER(126, false, "The node is a voter already."),
    VOTER_NOT_FOUND(127, false, "The node is not a voter."),
    INVALID_REGULAR_EXPRESSION(128, false, "The pattern for topic names has a syntax error."),
    REBOOTSTRAP_REQUIRED(
            129,
            false,
            "The client's list of brokers is out of date; it has to begin again with its bootstrap servers."),
    STREAMS_INVALID_TOPOLOGY(130, false, "The streams application's topology cannot work as described."),
    STREAMS_INVALID_TOPOLOGY_EPOCH(131, false, "The member announced a topology epoch that is not possible."),
    STREAMS_TOPOLOGY_FENCED(132, false, "The streams group has moved on to a newer topology than the member's."),
    SHARE_SESSION_LIMIT_REACHED(133, true, "The broker has as many share sessions as it allows."),
    GROUP_DELETION_FAILED(134, false, "The group could not be deleted; see the error message in its result."),
    STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED(
            135,
            false,
            "The broker could not store the description of the topology; see the error message in the response."),
    CONTROLLER_ID_NOT_REGISTERED(136, false, "No controller is registered with this id.");

    private static final KafkaError[] ALL = values();

    private final short code;
    private final boolean retriable;
    private final String meaning;

    KafkaError(int code, boolean retriable, String meaning) {
        this.code = (short) code;
        this.retriable = retriable;
        this.meaning = meaning;
    }

    /** Returns the error with this code; empty if Kafka 4.4 does not define it. */
    public static Optional<KafkaError> of(int code) {
        // The codes count up from -1 without gaps.
        int index = code - ALL[0].code;
        return index >= 0 && index < ALL.length ? Optional.of(ALL[index]) : Optional.empty();
    }

    /** Returns the int16 error code. */
    public short code() {
        return code;
    }

    /** Returns whether Kafka clients treat the error as transient and retry the request. */
    public boolean isRetriable() {
        return retriable;
    }

    /** Returns a one-sentence description of the error. */
    public String meaning() {
        return meaning;
    }
}
