package dev.wirecord.kafka;

import static dev.wirecord.kafka.MetadataResponseBuilder.change;
import static dev.wirecord.type.Changes.each;
import static dev.wirecord.type.Changes.unlessNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseBroker;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBrokerCollection;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopicCollection;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

/** What a gateway changes inside Kafka's messages, as kafka-clients reads it. */
class ChangedPartsTest {

    private static final int VERSION = 12;

    private static final VersionedCodec<MetadataResponse> CODEC =
            CodecRegistry.of(new KafkaCodecs()).codec(MetadataResponse.class).at(VERSION);

    /** Two brokers and the topics "orders" and "__consumer_offsets" with two partitions each. */
    private static MetadataResponseData kafkas() {
        MetadataResponseBrokerCollection brokers = new MetadataResponseBrokerCollection();
        MetadataResponseTopicCollection topics = new MetadataResponseTopicCollection();
        for (int id = 1; id <= 2; id++) {
            brokers.add(new MetadataResponseData.MetadataResponseBroker()
                    .setNodeId(id)
                    .setHost("b" + id)
                    .setPort(9092));
            topics.add(new MetadataResponseTopic()
                    .setName(id == 1 ? "orders" : "__consumer_offsets")
                    .setIsInternal(id == 2)
                    .setPartitions(List.of(partition(0), partition(1))));
        }
        return new MetadataResponseData().setClusterId("c").setBrokers(brokers).setTopics(topics);
    }

    private static MetadataResponsePartition partition(int index) {
        return new MetadataResponsePartition().setPartitionIndex(index).setLeaderId(1);
    }

    private static MetadataResponse metadata() {
        ByteBuffer bytes =
                MessageUtil.toByteBufferAccessor(kafkas(), (short) VERSION).buffer();
        return CODEC.decode(bytes);
    }

    private static void assertKafkaReads(MetadataResponseData expected, MetadataResponse changed) {
        byte[] bytes = CODEC.encode(changed);
        assertEquals(
                expected, new MetadataResponseData(new ByteBufferAccessor(ByteBuffer.wrap(bytes)), (short) VERSION));
    }

    @Test
    void everyBroker() {
        MetadataResponseData expected = kafkas();
        expected.brokers().forEach(broker -> broker.setPort(9192));
        assertKafkaReads(expected, moved(metadata(), 9192));
    }

    private static MetadataResponse moved(MetadataResponse metadata, int port) {
        MetadataResponse moved = MetadataResponseBuilder.from(metadata)
                .brokers(each(
                        metadata.brokers(), broker -> change(broker).port(port).build()))
                .build();
        return moved;
    }

    @Test
    void partitionsOfTopicsThatStay() {
        MetadataResponseData expected = kafkas();
        expected.topics().removeIf(MetadataResponseTopic::isInternal);
        expected.topics().find("orders").partitions().get(1).setLeaderId(2);
        MetadataResponse metadata = metadata();

        MetadataResponse changed = MetadataResponseBuilder.from(metadata)
                .topics(each(
                        metadata.topics(),
                        topic -> topic.isInternal()
                                ? null
                                : change(topic)
                                        .partitions(each(
                                                topic.partitions(),
                                                partition -> partition.partitionIndex() == 1
                                                        ? change(partition)
                                                                .leaderId(2)
                                                                .build()
                                                        : partition))
                                        .build()))
                .build();

        assertKafkaReads(expected, changed);
        assertSame(
                metadata.topics().get(0).partitions().get(0),
                changed.topics().get(0).partitions().get(0));
    }

    @Test
    void brokersThatMeetACondition() {
        List<MetadataResponseBroker> brokers = metadata().brokers();

        List<MetadataResponseBroker> changed = each(
                brokers,
                broker -> broker.host().equals("b2")
                        ? change(broker).port(broker.port() + 1).build()
                        : broker);

        assertSame(brokers.get(0), changed.get(0));
        assertEquals(9093, changed.get(1).port());
    }

    @Test
    void aRecordThatMayBeNull() {
        ConsumerGroupHeartbeatResponse none = new ConsumerGroupHeartbeatResponseBuilder().build();
        ConsumerGroupHeartbeatResponse some = ConsumerGroupHeartbeatResponseBuilder.from(none)
                .assignment(new ConsumerGroupHeartbeatResponse_AssignmentBuilder().build())
                .build();

        assertNull(withoutPartitions(none).assignment());
        assertNull(withoutPartitions(some).assignment().topicPartitions());
    }

    private static ConsumerGroupHeartbeatResponse withoutPartitions(ConsumerGroupHeartbeatResponse response) {
        return ConsumerGroupHeartbeatResponseBuilder.from(response)
                .assignment(unlessNull(
                        response.assignment(),
                        assignment -> ConsumerGroupHeartbeatResponseBuilder.change(assignment)
                                .topicPartitions(null)
                                .build()))
                .build();
    }
}
