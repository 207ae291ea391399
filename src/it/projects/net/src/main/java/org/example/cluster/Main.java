package org.example.cluster;

import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import java.util.List;
import java.util.Map;

/** Uses wirecord-net as its only dependency. SCRAM loads the transitive modules, the release a resource, and the regex RE2/J. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) {
        try (MockBroker kafka = MockBroker.builder()
                        .release("4.0")
                        .sasl(SaslUsers.of(Map.of("alice", "secret")))
                        .start();
                KafkaConnection connection = KafkaConnection.to(kafka.address())
                        .sasl(SaslLogin.scramSha256("alice", "secret"))
                        .open()) {
            kafka.topic("orders").create(3);
            MetadataResponse response = connection
                    .send(MetadataRequest.builder().topics(null).build())
                    .join();
            response.topics().stream()
                    .filter(topic -> !topic.isInternal())
                    .forEach(topic -> System.out.println(
                            topic.name() + " has " + topic.partitions().size() + " partitions"));

            String regex = "ord[ad-f]rs";
            connection
                    .send(ConsumerGroupHeartbeatRequest.builder()
                            .groupId("shop")
                            .memberId("till")
                            .rebalanceTimeoutMs(1000)
                            .subscribedTopicRegex(regex)
                            .topicPartitions(List.of())
                            .build())
                    .join()
                    .assignment()
                    .topicPartitions()
                    .forEach(topic -> System.out.println(
                            regex + " matches " + topic.partitions().size() + " partitions"));
        }
    }
}
