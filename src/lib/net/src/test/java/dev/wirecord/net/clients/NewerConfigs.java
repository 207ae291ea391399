package dev.wirecord.net.clients;

import dev.wirecord.net.mock.group.coordinator.GroupConfigDefinitions;
import dev.wirecord.net.mock.topic.TopicConfigDefinitions;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.storage.internals.log.LogConfig;

/**
 * The mock's topic and group configs that are newer than the broker it is compared with, and their broker defaults. The tests in
 * src/it/upgrade check them against the newest Kafka.
 */
public final class NewerConfigs {

    private static final Set<String> NAMES = Stream.concat(
                    TopicConfigDefinitions.ALL.all().stream()
                            .filter(config -> !LogConfig.configNames().contains(config.name())),
                    GroupConfigDefinitions.ALL.all().stream()
                            .filter(config -> !GroupConfig.configNames().contains(config.name())))
            .flatMap(config -> Stream.concat(Stream.of(config.name()), Stream.ofNullable(config.brokerName())))
            .collect(Collectors.toSet());

    private NewerConfigs() {}

    public static boolean contains(String name) {
        return NAMES.contains(name);
    }
}
