package dev.wirecord.junit;

import static dev.wirecord.conversation.KafkaError.COORDINATOR_LOAD_IN_PROGRESS;
import static dev.wirecord.conversation.KafkaError.COORDINATOR_NOT_AVAILABLE;
import static dev.wirecord.conversation.KafkaError.NOT_COORDINATOR;
import static dev.wirecord.conversation.KafkaError.NOT_ENOUGH_REPLICAS;
import static dev.wirecord.conversation.KafkaError.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
import static dev.wirecord.conversation.KafkaError.NOT_LEADER_OR_FOLLOWER;
import static dev.wirecord.conversation.KafkaError.REBALANCE_IN_PROGRESS;
import static dev.wirecord.junit.FaultKind.ERROR;
import static dev.wirecord.junit.FaultKind.ERROR_AFTER_HANDLING;
import static dev.wirecord.junit.FaultKind.FENCED_MEMBER;
import static dev.wirecord.junit.FaultKind.LEADER_MOVE;
import static dev.wirecord.junit.FaultKind.LOST_RESPONSE;
import static dev.wirecord.junit.FaultKind.OUTAGE;
import static dev.wirecord.junit.FaultKind.REBALANCE_AFTER_DELIVERY;
import static dev.wirecord.junit.FaultKind.REBALANCE_AT_COMMIT;
import static dev.wirecord.junit.FaultKind.RESPONSE_OUTAGE;
import static dev.wirecord.junit.FaultKind.ROLLING_DEPLOYMENT;
import static dev.wirecord.junit.FaultKind.ROLLING_DEPLOYMENT_OTHER_HALF;
import static dev.wirecord.junit.FaultKind.UNREPLICATED_WRITE;

import dev.wirecord.kafka.AddOffsetsToTxnRequest;
import dev.wirecord.kafka.AddPartitionsToTxnRequest;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.kafka.EndTxnRequest;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FindCoordinatorRequest;
import dev.wirecord.kafka.InitProducerIdRequest;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.ListOffsetsRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ShareAcknowledgeRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareGroupHeartbeatRequest;
import dev.wirecord.kafka.SyncGroupRequest;
import dev.wirecord.kafka.TxnOffsetCommitRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The faults that a Kafka cluster can produce for each API. A broker returns each error here in every version of its API, so a
 * fault stays plausible whichever client sends the request.
 */
final class FaultTable {

    private static final Pattern FETCH_NAME =
            Pattern.compile("Fetch \\(partition (-?\\d{1,9}), offset (-?\\d{1,18})\\)");

    /** Requests that belong to a connection, a timer or a shutdown, and not to a step of the application. */
    private static final Set<String> IGNORED_APIS = Set.of(
            "ApiVersions",
            "SaslHandshake",
            "SaslAuthenticate",
            "Heartbeat",
            "StreamsGroupHeartbeat",
            "LeaveGroup",
            "GetTelemetrySubscriptions",
            "PushTelemetry");

    /** The first delivery of a topic to a group, by Fetch or ShareFetch. It matches no request, because responses decide it. */
    static final Selector<FetchRequest> DELIVERY = new Selector<>(FetchRequest.class)
            .where("first delivery", "", request -> false)
            .with(REBALANCE_AFTER_DELIVERY, ROLLING_DEPLOYMENT, ROLLING_DEPLOYMENT_OTHER_HALF);

    /** In order of preference when runs are capped: writes first. */
    private static final List<Selector<?>> SELECTORS = List.of(
            // The leader checks min.insync.replicas before the append and after replication, for acks=all only.
            new Selector<>(ProduceRequest.class)
                    .where("", "request.acks() == -1", request -> request.acks() == -1)
                    .failsWith(NOT_ENOUGH_REPLICAS)
                    .with(ERROR_AFTER_HANDLING, NOT_ENOUGH_REPLICAS_AFTER_APPEND)
                    .with(RESPONSE_OUTAGE, LEADER_MOVE)
                    .withFatalErrors(),
            new Selector<>(ProduceRequest.class)
                    .where("acks=1", "request.acks() == 1", request -> request.acks() == 1)
                    .failsWith(NOT_LEADER_OR_FOLLOWER)
                    .with(RESPONSE_OUTAGE, LEADER_MOVE, UNREPLICATED_WRITE)
                    .withFatalErrors(),
            // There is no response that could be lost or carry an error.
            new Selector<>(ProduceRequest.class)
                    .where("acks=0", "request.acks() == 0", request -> request.acks() == 0)
                    .with(OUTAGE, LEADER_MOVE),
            // A commit whose replication times out stays in the log, and the client gets COORDINATOR_NOT_AVAILABLE.
            new Selector<>(OffsetCommitRequest.class)
                    .failsWith(COORDINATOR_LOAD_IN_PROGRESS)
                    .with(ERROR_AFTER_HANDLING, COORDINATOR_NOT_AVAILABLE)
                    .with(REBALANCE_AT_COMMIT, REBALANCE_IN_PROGRESS)
                    .with(FENCED_MEMBER),
            DELIVERY,
            new Selector<>(EndTxnRequest.class)
                    .failsWith(COORDINATOR_LOAD_IN_PROGRESS)
                    .with(RESPONSE_OUTAGE),
            // Brokers do not return COORDINATOR_LOAD_IN_PROGRESS before version 2.
            new Selector<>(TxnOffsetCommitRequest.class)
                    .failsWith(COORDINATOR_NOT_AVAILABLE)
                    .with(FENCED_MEMBER),
            new Selector<>(ShareAcknowledgeRequest.class)
                    .where(
                            "",
                            "!request.topics().isEmpty()",
                            request -> !request.topics().isEmpty())
                    .with(LOST_RESPONSE, LEADER_MOVE),
            // Empty polls name no partitions: only a new session and acknowledgements do.
            new Selector<>(ShareFetchRequest.class)
                    .where(
                            "",
                            "!request.topics().isEmpty()",
                            request -> !request.topics().isEmpty())
                    .with(LOST_RESPONSE, LEADER_MOVE),
            new Selector<>(AddPartitionsToTxnRequest.class).failsWith(COORDINATOR_LOAD_IN_PROGRESS),
            new Selector<>(AddOffsetsToTxnRequest.class).failsWith(COORDINATOR_LOAD_IN_PROGRESS),
            // Also without a transactional id, while the broker waits for a block of producer ids.
            new Selector<>(InitProducerIdRequest.class).failsWith(COORDINATOR_LOAD_IN_PROGRESS),
            // Losing the response that assigns a member id would stall the group for a session timeout.
            new Selector<>(JoinGroupRequest.class)
                    .where(
                            "",
                            "!request.memberId().isEmpty()",
                            request -> !request.memberId().isEmpty())
                    .failsWith(COORDINATOR_LOAD_IN_PROGRESS),
            // Older brokers never return COORDINATOR_LOAD_IN_PROGRESS here, and older clients do not expect it.
            new Selector<>(SyncGroupRequest.class).with(ERROR, NOT_COORDINATOR).with(LOST_RESPONSE),
            new Selector<>(ConsumerGroupHeartbeatRequest.class)
                    .where(
                            "join",
                            "request.memberEpoch() == 0 && !request.memberId().isEmpty()",
                            request -> request.memberEpoch() == 0
                                    && !request.memberId().isEmpty())
                    .failsWith(COORDINATOR_LOAD_IN_PROGRESS),
            new Selector<>(ShareGroupHeartbeatRequest.class)
                    .where("join", "request.memberEpoch() == 0", request -> request.memberEpoch() == 0)
                    .failsWith(COORDINATOR_LOAD_IN_PROGRESS),
            new Selector<>(OffsetFetchRequest.class).failsWith(COORDINATOR_LOAD_IN_PROGRESS),
            new Selector<>(ListOffsetsRequest.class)
                    .failsWith(NOT_LEADER_OR_FOLLOWER)
                    .with(LEADER_MOVE),
            new Selector<>(FindCoordinatorRequest.class).failsWith(COORDINATOR_NOT_AVAILABLE),
            // No error applies to every Metadata request, so its outage closes connections.
            new Selector<>(MetadataRequest.class).with(LOST_RESPONSE, OUTAGE));

    /** For a shared mock, whose offsets differ between runs. Empty polls within a fetch session name no partitions. */
    static final Selector<FetchRequest> ANY_FETCH = new Selector<>(FetchRequest.class)
            .where(
                    "",
                    "!request.topics().isEmpty()",
                    request -> !request.topics().isEmpty())
            .failsWith(NOT_LEADER_OR_FOLLOWER)
            .with(LEADER_MOVE);

    private FaultTable() {}

    /** Returns the selector for a request other than Fetch; empty if the request is not swept. */
    static Optional<Selector<?>> find(Object request) {
        if (SELECTORS.stream().anyMatch(selector -> selector.type().isInstance(request))) {
            return SELECTORS.stream()
                    .filter(selector -> selector.matches(request))
                    .findFirst();
        }
        Selector<?> other = other(request.getClass());
        return IGNORED_APIS.contains(other.api()) ? Optional.empty() : Optional.of(other);
    }

    /** Selects fetches by position, because the number of empty polls before them depends on timing. */
    static Selector<FetchRequest> fetch(int partition, long offset) {
        return new Selector<>(FetchRequest.class)
                .where(
                        "partition " + partition + ", offset " + offset,
                        "request.topics().stream()\n"
                                + "                .flatMap(topic -> topic.partitions().stream())\n"
                                + "                .anyMatch(p -> p.partition() == " + partition
                                + " && p.fetchOffset() == " + offset + "L)",
                        request -> request.topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .anyMatch(p -> p.partition() == partition && p.fetchOffset() == offset))
                .failsWith(NOT_LEADER_OR_FOLLOWER)
                .with(LEADER_MOVE);
    }

    private static Selector<?> other(Class<?> type) {
        return new Selector<>(type).with(LOST_RESPONSE);
    }

    /** Returns the selector of a request type that has the given {@linkplain Selector#name name}. */
    static Selector<?> named(Class<?> type, String name) {
        Matcher fetch = FETCH_NAME.matcher(name);
        if (fetch.matches()) {
            return fetch(Integer.parseInt(fetch.group(1)), Long.parseLong(fetch.group(2)));
        }
        return Stream.concat(SELECTORS.stream(), Stream.of(ANY_FETCH))
                .filter(selector -> selector.name().equals(name))
                .findFirst()
                .orElseGet(() -> other(type));
    }

    /** Returns the position of a selector in the order of preference. Fetch and admin requests come last. */
    static int rank(Selector<?> selector) {
        int index = SELECTORS.indexOf(selector);
        return index < 0 ? SELECTORS.size() : index;
    }
}
