package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.config.BrokerDefaults;
import dev.wirecord.net.mock.config.ConfigDefinitions;
import dev.wirecord.net.mock.config.Configured;
import dev.wirecord.net.mock.config.ResourceType;
import java.util.Collection;
import java.util.Map;

/** The configs of a cluster's topics. */
public final class TopicConfigs implements Configured {

    private final Topics topics;

    /** Creates the config resources of all topics. */
    public TopicConfigs(Topics topics) {
        this.topics = topics;
    }

    @Override
    public ResourceType type() {
        return ResourceType.TOPIC;
    }

    @Override
    public ConfigDefinitions definitions() {
        return TopicConfigDefinitions.ALL;
    }

    @Override
    public Collection<String> names() {
        return topics.all().stream().map(Topic::name).toList();
    }

    private Topic require(String name) {
        if (!TopicNames.isValid(name)) {
            throw new ApiErrorException(KafkaError.INVALID_TOPIC_EXCEPTION, "invalid topic name \"" + name + "\"");
        }
        return topics.find(name)
                .orElseThrow(
                        () -> new ApiErrorException(KafkaError.UNKNOWN_TOPIC_OR_PARTITION, "the topic does not exist"));
    }

    @Override
    public Map<String, String> values(String name, MockRequestContext context) {
        return require(name).configs();
    }

    @Override
    public BrokerDefaults inherited() {
        return topics.ofBrokers();
    }

    @Override
    public void configure(String name, Map<String, String> values, boolean isTrial, MockRequestContext context) {
        Topic topic = require(name);
        TopicConfigDefinitions.settings(values);
        if (!isTrial) {
            topic.configure(values);
        }
    }
}
