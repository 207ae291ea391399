package dev.wirecord.kafka.conversation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The config names come from Kafka's {@code ConfigDef}s, and kafka-clients writes the messages. */
class ConfigRedactionTest {

    private static final String VALUE = "the-config-value";
    private static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());

    static Stream<String> passwordConfigs() {
        return Stream.of(
                        AbstractKafkaConfig.CONFIG_DEF,
                        ProducerConfig.configDef(),
                        ConsumerConfig.configDef(),
                        AdminClientConfig.configDef())
                .flatMap(definition -> definition.configKeys().values().stream())
                .filter(key -> key.type == ConfigDef.Type.PASSWORD)
                .map(key -> key.name)
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("passwordConfigs")
    void passwordConfigsAreRedactedWithAnyListenerPrefix(String config) {
        for (String prefix : List.of("", "listener.name.internal.", "listener.name.sasl_ssl.scram-sha-256.")) {
            for (String redacted : inEachApi(prefix + config)) {
                assertFalse(redacted.contains(VALUE), redacted);
                assertTrue(redacted.contains(prefix + config), redacted);
            }
        }
    }

    @Test
    void otherConfigsAndTheirErrorMessagesStay() {
        for (String redacted : inEachApi("retention.ms")) {
            assertTrue(redacted.contains(VALUE) && !redacted.contains("***"), redacted);
        }
    }

    @Test
    void aSensitiveConfigAndItsSynonymsAreRedactedWhateverTheirName() {
        assertFalse(describe("plugin.pin", true).contains(VALUE));
    }

    private static List<String> inEachApi(String name) {
        return List.of(
                alter(name),
                alterIncrementally(name),
                describe(name, false),
                createTopic(name),
                streamsHeartbeat(name));
    }

    private static String alter(String name) {
        var resource = new AlterConfigsRequestData.AlterConfigsResource();
        resource.configs()
                .add(new AlterConfigsRequestData.AlterableConfig().setName(name).setValue(VALUE));
        var request = new AlterConfigsRequestData();
        request.resources().add(resource);
        var error = new AlterConfigsResponseData.AlterConfigsResourceResponse().setErrorMessage("Invalid: " + VALUE);
        return redact(request, new AlterConfigsResponseData().setResponses(List.of(error)));
    }

    private static String alterIncrementally(String name) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource();
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(name)
                        .setValue(VALUE));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return redact(request, new IncrementalAlterConfigsResponseData());
    }

    private static String describe(String name, boolean isSensitive) {
        var synonym = new DescribeConfigsResponseData.DescribeConfigsSynonym()
                .setName(name)
                .setValue(VALUE);
        var config = new DescribeConfigsResponseData.DescribeConfigsResourceResult()
                .setName(name)
                .setValue(VALUE)
                .setIsSensitive(isSensitive)
                .setSynonyms(List.of(synonym));
        var result = new DescribeConfigsResponseData.DescribeConfigsResult().setConfigs(List.of(config));
        return redact(new DescribeConfigsRequestData(), new DescribeConfigsResponseData().setResults(List.of(result)));
    }

    private static String createTopic(String name) {
        var topic = new CreateTopicsRequestData.CreatableTopic();
        topic.configs()
                .add(new CreateTopicsRequestData.CreatableTopicConfig()
                        .setName(name)
                        .setValue(VALUE));
        var request = new CreateTopicsRequestData();
        request.topics().add(topic);
        var config = new CreateTopicsResponseData.CreatableTopicConfigs()
                .setName(name)
                .setValue(VALUE);
        var response = new CreateTopicsResponseData();
        response.topics().add(new CreateTopicsResponseData.CreatableTopicResult().setConfigs(List.of(config)));
        return redact(request, response);
    }

    private static String streamsHeartbeat(String name) {
        var config =
                new StreamsGroupHeartbeatRequestData.KeyValue().setKey(name).setValue(VALUE);
        var topic = new StreamsGroupHeartbeatRequestData.TopicInfo().setTopicConfigs(List.of(config));
        var subtopology = new StreamsGroupHeartbeatRequestData.Subtopology().setStateChangelogTopics(List.of(topic));
        var topology = new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(subtopology));
        return redact(
                new StreamsGroupHeartbeatRequestData().setTopology(topology), new StreamsGroupHeartbeatResponseData());
    }

    /** Returns both redacted frames as text. */
    private static String redact(ApiMessage request, ApiMessage response) {
        Conversation conversation = new Conversation();
        Exchange exchange =
                conversation.request(frame(REGISTRY.request(request.apiKey()).schema(), request));
        conversation.answer(exchange, frame(REGISTRY.response(request.apiKey()).schema(), response));
        Redactor redactor = new Redactor(REGISTRY);
        return ISO_8859_1.decode(redactor.request(exchange)) + "\n"
                + ISO_8859_1.decode(redactor.answer(exchange).orElseThrow());
    }

    private static ByteBuffer frame(MessageSchema schema, ApiMessage message) {
        short version = message.highestSupportedVersion();
        byte[] body = MessageUtil.byteBufferToArray(
                MessageUtil.toByteBufferAccessor(message, version).buffer());
        return ByteBuffer.wrap(FrameBytes.of(schema, version, 1, null, body));
    }
}
