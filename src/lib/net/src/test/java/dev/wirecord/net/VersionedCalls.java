package dev.wirecord.net;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.kafka.FindCoordinatorRequestBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequest.MetadataRequestTopic;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataRequest_MetadataRequestTopicBuilder;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseTopic;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.OffsetFetchRequest.OffsetFetchRequestGroup;
import dev.wirecord.kafka.OffsetFetchRequestBuilder;
import dev.wirecord.kafka.OffsetFetchRequest_OffsetFetchRequestGroupBuilder;
import dev.wirecord.net.clients.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.Admin;

/** Sends requests in versions of the test's choice. */
record VersionedCalls(String servers) {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    /** The response to a request in one version. */
    <R> R ask(int version, KafkaRequest<R> request) throws Exception {
        MessageCodec<?> codec = REGISTRY.codec(request.getClass());
        try (KafkaConnection connection = KafkaConnection.to(servers)
                .registry(REGISTRY)
                .clientId("a client")
                .versions(List.of(new ApiVersionRange(codec.apiKey(), version, version)))
                .open()) {
            return connection.send(request).get();
        }
    }

    /** The response to a request in each version that it has, without what differs from run to run. */
    <R> List<String> askAll(IntFunction<KafkaRequest<R>> request) throws Exception {
        List<String> seen = new ArrayList<>();
        MessageCodec<?> codec = REGISTRY.codec(request.apply(Integer.MAX_VALUE).getClass());
        for (int version = codec.versions().lowest();
                version <= codec.versions().highest();
                version++) {
            seen.add("v" + version + " " + plain(ask(version, request.apply(version))));
        }
        return seen;
    }

    /** A response without random ids, and without the message for people. */
    static String plain(Object response) {
        return response.toString()
                .replaceAll("\\p{XDigit}{8}-\\p{XDigit}{4}-\\p{XDigit}{4}-\\p{XDigit}{4}-\\p{XDigit}{12}", "<id>")
                .replaceAll("(errorMessage=)(?!null)[^\\]]*?(, \\w+=|\\])", "$1<text>$2")
                .replace(", unknownTaggedFields=[]", "");
    }

    /** Waits until the broker can coordinate groups, for which it creates a topic. */
    void awaitCoordinator() throws Exception {
        ask(
                4,
                new FindCoordinatorRequestBuilder()
                        .coordinatorKeys(List.of("any"))
                        .build());
        OffsetFetchRequestGroup group = new OffsetFetchRequest_OffsetFetchRequestGroupBuilder()
                .groupId("any")
                .build();
        OffsetFetchRequest request =
                new OffsetFetchRequestBuilder().groups(List.of(group)).build();
        Await.until("the coordinator", () -> ask(8, request).groups().get(0).errorCode() == 0);
    }

    private MetadataResponseTopic metadata(MetadataRequest request) throws Exception {
        return ask(12, request).topics().get(0);
    }

    /** Creates a topic of one partition, unless there is one, and waits until the broker can use it. */
    UUID topic(String name) throws Exception {
        MetadataRequestTopic asked =
                new MetadataRequest_MetadataRequestTopicBuilder().name(name).build();
        MetadataRequest request =
                new MetadataRequestBuilder().topics(List.of(asked)).build();
        Await.until("the topic " + name, () -> metadata(request).errorCode() == 0);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            Await.changes(admin);
        }
        return metadata(request).topicId();
    }
}
