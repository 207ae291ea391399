package dev.wirecord.explorer.command;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Messages of kafka-clients for {@link TestCapture}. */
final class TestMessages {

    static final Uuid ORDERS = new Uuid(1, 1);
    static final Uuid INVOICES = new Uuid(2, 2);

    /** The response to {@link #produceV2}: offset 0 and the error code that is to be formatted in. */
    static final String PRODUCED_V2 =
            "00000001 0006 6f7264657273 00000001 00000000 %04x 0000000000000000 ffffffffffffffff 00000000";

    private TestMessages() {}

    static HeartbeatRequestData heartbeat(String group, String member, int generation) {
        return new HeartbeatRequestData().setGroupId(group).setMemberId(member).setGenerationId(generation);
    }

    static HeartbeatResponseData heartbeatResponse(Errors error) {
        return new HeartbeatResponseData().setErrorCode(error.code());
    }

    /** Advertises node 7 at 192.0.2.2:9092 and the topic "orders". */
    static MetadataResponseData metadata() {
        MetadataResponseData metadata = new MetadataResponseData();
        metadata.brokers()
                .add(new MetadataResponseData.MetadataResponseBroker()
                        .setNodeId(7)
                        .setHost("192.0.2.2")
                        .setPort(9092));
        metadata.topics()
                .add(new MetadataResponseData.MetadataResponseTopic()
                        .setName("orders")
                        .setTopicId(ORDERS));
        return metadata;
    }

    /** Advertises each host on port 9092 as the leader of one partition of "orders". Node ids start at 1. */
    static MetadataResponseData leaders(String... hosts) {
        MetadataResponseData metadata = new MetadataResponseData();
        var topic = new MetadataResponseData.MetadataResponseTopic()
                .setName("orders")
                .setTopicId(ORDERS);
        for (int i = 0; i < hosts.length; i++) {
            metadata.brokers()
                    .add(new MetadataResponseData.MetadataResponseBroker()
                            .setNodeId(i + 1)
                            .setHost(hosts[i])
                            .setPort(9092));
            topic.partitions()
                    .add(new MetadataResponseData.MetadataResponsePartition()
                            .setPartitionIndex(i)
                            .setLeaderId(i + 1));
        }
        metadata.topics().add(topic);
        return metadata;
    }

    static MetadataRequestData lookup() {
        return new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName("orders")));
    }

    static ProduceRequestData produce() {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData().setName("orders").setTopicId(ORDERS));
        return request;
    }

    static ProduceResponseData produced(int partition, Errors error) {
        ProduceResponseData response = new ProduceResponseData();
        response.responses()
                .add(new ProduceResponseData.TopicProduceResponse()
                        .setName("orders")
                        .setTopicId(ORDERS)
                        .setPartitionResponses(List.of(new ProduceResponseData.PartitionProduceResponse()
                                .setIndex(partition)
                                .setErrorCode(error.code()))));
        return response;
    }

    static FetchRequestData fetch(int epoch, Uuid... topics) {
        FetchRequestData fetch =
                new FetchRequestData().setSessionEpoch(epoch).setMaxWaitMs(500).setMinBytes(1);
        for (Uuid topic : topics) {
            fetch.topics()
                    .add(new FetchRequestData.FetchTopic()
                            .setTopicId(topic)
                            .setPartitions(List.of(new FetchRequestData.FetchPartition())));
        }
        return fetch;
    }

    /** Returns a response with one record of "orders". */
    static FetchResponseData fetched(long offset, long highWatermark) {
        FetchResponseData.PartitionData partition = new FetchResponseData.PartitionData()
                .setHighWatermark(highWatermark)
                .setRecords(MemoryRecords.withRecords(offset, Compression.NONE, new SimpleRecord(new byte[300])));
        return new FetchResponseData()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                        .setTopicId(ORDERS)
                        .setPartitions(List.of(partition))));
    }

    /** Returns the body of a Produce v2 for "orders" with a message set of magic 1. */
    static String produceV2(SimpleRecord... records) {
        ByteBuffer set = MemoryRecords.withRecords((byte) 1, 0L, Compression.NONE, TimestampType.CREATE_TIME, records)
                .buffer();
        byte[] bytes = new byte[set.remaining()];
        set.get(bytes);
        return "0001 000003e8 00000001 0006 6f7264657273 00000001 00000000" + "%08x".formatted(bytes.length)
                + HexFormat.of().formatHex(bytes);
    }
}
