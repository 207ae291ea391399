package dev.wirecord.upgrade;

import dev.wirecord.net.internal.release.ReleasedApi;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.message.ApiMessageType;

/** Facts from the Kafka jars on the class path. */
final class NewestKafka {

    /** The release without its patch number, such as 4.4. */
    static final String RELEASE = version().replaceFirst("^(\\d+\\.\\d+).*", "$1");

    private NewestKafka() {}

    private static String version() {
        try (InputStream in = ApiMessageType.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            Properties properties = new Properties();
            properties.load(in);
            return properties.getProperty("version");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the APIs, including those without a version, ordered by key. */
    static List<ReleasedApi> apis() {
        return Stream.of(ApiMessageType.values())
                .map(api -> new ReleasedApi(
                        api.apiKey(),
                        api.name,
                        versions(api, true),
                        versions(api, false),
                        api.listeners().stream()
                                .map(listener -> listener.name().toLowerCase(Locale.ROOT))
                                .sorted()
                                .toList()))
                .sorted(Comparator.comparingInt(ReleasedApi::apiKey))
                .toList();
    }

    /** Returns the versions of an API, including an unstable one; none if Kafka has deleted it. */
    static Versions versions(int apiKey) {
        return Stream.of(ApiMessageType.values())
                .filter(api -> api.apiKey() == apiKey)
                .findFirst()
                .map(api -> versions(api, true))
                .orElse(Versions.NONE);
    }

    private static Versions versions(ApiMessageType api, boolean withUnstable) {
        int lowest = api.lowestSupportedVersion();
        int highest = api.highestSupportedVersion(withUnstable);
        return lowest > highest ? Versions.NONE : Versions.range(lowest, highest);
    }

    /** Returns the constants of an enum by the number in one of their fields. The class name is relative to org.apache.kafka. */
    static SortedMap<Integer, String> constants(String type, String numberField) {
        SortedMap<Integer, String> constants = new TreeMap<>();
        for (Object constant : Internals.load("org.apache.kafka." + type).getEnumConstants()) {
            constants.put(((Number) Internals.field(constant, numberField)).intValue(), ((Enum<?>) constant).name());
        }
        return constants;
    }

    /** Returns the config definitions in a static field. The class name is relative to org.apache.kafka. */
    static Map<String, ConfigDef.ConfigKey> configs(String type, String field) {
        return ((ConfigDef) Internals.field(Internals.load("org.apache.kafka." + type), field)).configKeys();
    }

    /** Replaces the release that the Javadoc of a generated table names. */
    static String withRelease(String source) {
        return source.replaceAll("Kafka \\d+\\.\\d+", "Kafka " + RELEASE);
    }
}
