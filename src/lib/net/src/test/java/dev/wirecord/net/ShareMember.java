package dev.wirecord.net;

import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ShareAcknowledgeRequest.AcknowledgementBatch;
import dev.wirecord.kafka.ShareAcknowledgeRequestBuilder;
import dev.wirecord.kafka.ShareAcknowledgeRequest_AcknowledgePartitionBuilder;
import dev.wirecord.kafka.ShareAcknowledgeRequest_AcknowledgeTopicBuilder;
import dev.wirecord.kafka.ShareAcknowledgeRequest_AcknowledgementBatchBuilder;
import dev.wirecord.kafka.ShareAcknowledgeResponse;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import dev.wirecord.kafka.ShareFetchRequest_AcknowledgementBatchBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.kafka.ShareGroupHeartbeatRequest;
import dev.wirecord.kafka.ShareGroupHeartbeatRequestBuilder;
import dev.wirecord.kafka.ShareGroupHeartbeatResponse;
import dev.wirecord.net.clients.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** A share group member that sends raw requests for one topic, and describes the responses in comparable form. */
final class ShareMember implements AutoCloseable {

    static final int ACCEPT = 1;
    static final int RELEASE = 2;
    static final int RENEW = 4;

    /** The session epoch that closes a session. */
    static final int CLOSE = -1;

    private final int version;
    private final String topic;
    private final UUID topicId;
    private final String id;
    private final RawClient client;
    private int memberEpoch;
    private int sessionEpoch;

    /** Connects a member of the group that has the name of its topic. */
    ShareMember(String address, int version, String topic, UUID topicId, String id) throws IOException {
        this.version = version;
        this.topic = topic;
        this.topicId = topicId;
        this.id = id;
        this.client = new RawClient(address);
    }

    /** Sends heartbeats until the member has an assignment. */
    ShareMember join() throws Exception {
        Await.until("an assignment", () -> {
            ShareGroupHeartbeatResponse response = heartbeat();
            return response.assignment() != null
                    && !response.assignment().topicPartitions().isEmpty();
        });
        return this;
    }

    ShareGroupHeartbeatResponse heartbeat() throws IOException {
        ShareGroupHeartbeatResponse response = heartbeat(memberEpoch);
        memberEpoch = response.errorCode() == 0 ? response.memberEpoch() : memberEpoch;
        return response;
    }

    ShareGroupHeartbeatResponse heartbeat(int epoch) throws IOException {
        ShareGroupHeartbeatRequest request = new ShareGroupHeartbeatRequestBuilder()
                .groupId(topic)
                .memberId(id)
                .memberEpoch(epoch)
                .subscribedTopicNames(epoch == 0 ? List.of(topic) : null)
                .build();
        return client.add(1, request).send().read(1, ShareGroupHeartbeatResponse.class);
    }

    /** Returns the epoch for the next request of the session. */
    int next() {
        return sessionEpoch++;
    }

    /** Fetches partition 0 until records arrive, and returns their offsets and delivery counts. */
    String acquire() throws Exception {
        List<String> acquired = new ArrayList<>();
        Await.until("records", () -> {
            send(fetchRequest(next(), 0));
            client.read(version, ShareFetchResponse.class).responses().stream()
                    .flatMap(each -> each.partitions().stream())
                    .forEach(partition -> acquired.addAll(acquired(partition)));
            return !acquired.isEmpty();
        });
        return acquired.toString();
    }

    private static List<String> acquired(ShareFetchResponse.PartitionData partition) {
        return partition.acquiredRecords().stream()
                .flatMap(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .mapToObj(offset -> offset + " delivery " + range.deliveryCount()))
                .toList();
    }

    /** Creates a batch of acknowledgements. */
    static AcknowledgementBatch batch(long first, long last, int... types) {
        return new ShareAcknowledgeRequest_AcknowledgementBatchBuilder()
                .firstOffset(first)
                .lastOffset(last)
                .acknowledgeTypes(
                        Arrays.stream(types).mapToObj(type -> (byte) type).toList())
                .build();
    }

    ShareFetchRequestBuilder fetchRequest(int epoch, int partition, AcknowledgementBatch... batches) {
        return new ShareFetchRequestBuilder()
                .groupId(topic)
                .memberId(id)
                .shareSessionEpoch(epoch)
                .maxWaitMs(50)
                .minBytes(1)
                .maxRecords(100)
                .batchSize(100)
                .topics(List.of(new ShareFetchRequest_FetchTopicBuilder()
                        .topicId(topicId)
                        .partitions(List.of(new ShareFetchRequest_FetchPartitionBuilder()
                                .partitionIndex(partition)
                                .acknowledgementBatches(Stream.of(batches)
                                        .map(batch -> new ShareFetchRequest_AcknowledgementBatchBuilder()
                                                .firstOffset(batch.firstOffset())
                                                .lastOffset(batch.lastOffset())
                                                .acknowledgeTypes(batch.acknowledgeTypes())
                                                .build())
                                        .toList())
                                .build()))
                        .build()));
    }

    String fetch(int epoch, AcknowledgementBatch... batches) throws IOException {
        return fetch(fetchRequest(epoch, 0, batches));
    }

    String fetch(ShareFetchRequestBuilder request) throws IOException {
        send(request);
        return receive();
    }

    void send(ShareFetchRequestBuilder request) throws IOException {
        client.add(version, request.build()).send();
    }

    /** Sends a request that a broker only reads after it has handled the previous one. */
    void sendApiVersions() throws IOException {
        client.add(0, new ApiVersionsRequestBuilder().build()).send();
    }

    String receive() throws IOException {
        ShareFetchResponse response = client.read(version, ShareFetchResponse.class);
        return "fetch " + name(response.errorCode())
                + response.responses().stream()
                        .flatMap(each -> each.partitions().stream())
                        .map(partition -> partition.partitionIndex() + " " + name(partition.errorCode()) + " ack "
                                + name(partition.acknowledgeErrorCode()) + acquired(partition))
                        .sorted()
                        .toList();
    }

    ShareAcknowledgeRequestBuilder acknowledgeRequest(int epoch, int partition, AcknowledgementBatch... batches) {
        return new ShareAcknowledgeRequestBuilder()
                .groupId(topic)
                .memberId(id)
                .shareSessionEpoch(epoch)
                .topics(List.of(new ShareAcknowledgeRequest_AcknowledgeTopicBuilder()
                        .topicId(topicId)
                        .partitions(List.of(new ShareAcknowledgeRequest_AcknowledgePartitionBuilder()
                                .partitionIndex(partition)
                                .acknowledgementBatches(List.of(batches))
                                .build()))
                        .build()));
    }

    String acknowledge(int epoch, AcknowledgementBatch... batches) throws IOException {
        return acknowledge(acknowledgeRequest(epoch, 0, batches));
    }

    String acknowledge(ShareAcknowledgeRequestBuilder request) throws IOException {
        ShareAcknowledgeResponse response =
                client.add(version, request.build()).send().read(version, ShareAcknowledgeResponse.class);
        return "acknowledge " + name(response.errorCode())
                + response.responses().stream()
                        .flatMap(each -> each.partitions().stream())
                        .map(partition -> partition.partitionIndex() + " " + name(partition.errorCode()))
                        .toList();
    }

    static String name(short errorCode) {
        return Errors.forCode(errorCode).name();
    }

    /** Closes the connection without leaving the group or closing the session. */
    void crash() throws IOException {
        client.close();
    }

    /** Closes the output, which a broker cannot tell from a crash, so that a pending response can still be read. */
    void halfClose() throws IOException {
        client.socket().shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        crash();
    }
}
