package dev.wirecord.net.raw;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.wirecord.net.clients.NewerConfigs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/** Normalizes and compares responses. */
final class Responses {

    private static final String NO_DISK = "the mock has no disk";
    private static final String NO_METADATA_LOG = "the mock has no metadata log";

    /** The fields that deliberately differ, as {@code Api.field} or for all APIs, with the reason. */
    private static final Map<String, String> KNOWN_DIFFERENCES = Map.ofEntries(
            Map.entry("batch_index_error_message", "the mock has its own texts"),
            Map.entry("heartbeat_interval_ms", "the shared broker and the mock both shorten Kafka's default"),
            Map.entry("DescribeLogDirs.log_dir", NO_DISK),
            Map.entry("DescribeLogDirs.total_bytes", NO_DISK),
            Map.entry("DescribeLogDirs.usable_bytes", NO_DISK),
            Map.entry("DescribeQuorum.high_watermark", NO_METADATA_LOG),
            Map.entry("DescribeQuorum.log_end_offset", NO_METADATA_LOG),
            Map.entry("DescribeQuorum.last_fetch_timestamp", NO_METADATA_LOG),
            Map.entry("DescribeQuorum.last_caught_up_timestamp", NO_METADATA_LOG),
            Map.entry("DescribeQuorum.replica_directory_id", NO_METADATA_LOG),
            Map.entry("ApiVersions.finalized_features_epoch", NO_METADATA_LOG));

    /** Numbers that differ between any two clusters, unless they are -1. */
    private static final Set<String> ASSIGNED = Set.of("producer_id", "port");

    /** The lists whose order is compared; {@code values} are the quotas of an entity. */
    private static final Set<String> ORDERED = Set.of("records", "synonyms", "values");

    private static final Set<String> RANDOM_IDS = Set.of("topic_id", "cluster_id");
    private static final Pattern MEMBER_ID =
            Pattern.compile("^raw-\\p{XDigit}{8}-.*|(?<=-)\\p{XDigit}{8}-\\p{XDigit}{4}-.*");

    private Responses() {}

    /** Returns the differences between two responses, each with the path of its field. */
    static List<String> differences(ApiKeys api, JsonNode broker, JsonNode mock) {
        List<String> differences = new ArrayList<>();
        compare("", normalize(api, "", broker), normalize(api, "", mock), differences);
        return differences;
    }

    private static JsonNode normalize(ApiKeys api, String field, JsonNode value) {
        if (value.isObject()) {
            ObjectNode object = JsonCodec.JSON.createObjectNode();
            for (Map.Entry<String, JsonNode> child : value.properties()) {
                String name = child.getKey();
                if (name.equals("error_message") && value.path("error_code").asInt() != 0) {
                    // The mock has its own texts. Without an error, clients tell null, "" and "NONE" apart.
                    continue;
                }
                if (!KNOWN_DIFFERENCES.containsKey(name) && !KNOWN_DIFFERENCES.containsKey(api.name + "." + name)) {
                    object.set(name, normalize(api, name, child.getValue()));
                }
            }
            if (object.path("name").asText().equals("min.insync.replicas")) {
                // A broker with eligible leader replicas sets this config for the whole cluster. The mock does not.
                object.remove(List.of("config_source", "synonyms"));
            }
            return object;
        }
        if (value.isArray()) {
            List<JsonNode> elements = new ArrayList<>();
            value.forEach(element -> elements.add(normalize(api, field, element)));
            elements.removeIf(element -> field.equals("configs")
                    && NewerConfigs.contains(element.path("name").asText()));
            if (!ORDERED.contains(field)) {
                // Kafka lists most things in hash order.
                elements.sort(Comparator.comparing(JsonNode::toString));
            }
            return JsonCodec.JSON.createArrayNode().addAll(elements);
        }
        if (isClusterSpecific(field, value)
                || (field.equals("documentation")
                        && value.isTextual()
                        && !value.asText().isEmpty())) {
            return TextNode.valueOf("<" + field + ">");
        }
        return value.isTextual()
                ? TextNode.valueOf(MEMBER_ID.matcher(value.asText()).replaceAll("<member>"))
                : value;
    }

    private static boolean isClusterSpecific(String field, JsonNode value) {
        if (value.isNumber()) {
            return (ASSIGNED.contains(field) && value.asLong() >= 0)
                    || (field.equals("session_id") && value.asLong() != 0)
                    || (field.contains("time") && value.asLong() > Batches.BROKER_TIME);
        }
        return RANDOM_IDS.contains(field)
                && value.isTextual()
                && !value.asText().equals(Uuid.ZERO_UUID.toString());
    }

    private static void compare(String path, JsonNode broker, JsonNode mock, List<String> differences) {
        if (broker.isObject() && mock.isObject() && broker.has("connection") == mock.has("connection")) {
            Set<String> names = new TreeSet<>();
            broker.fieldNames().forEachRemaining(names::add);
            mock.fieldNames().forEachRemaining(names::add);
            names.forEach(name -> compare(path + "/" + name, broker.path(name), mock.path(name), differences));
        } else if (broker.isArray() && mock.isArray() && broker.size() == mock.size()) {
            for (int index = 0; index < broker.size(); index++) {
                compare(path + "/" + index, broker.get(index), mock.get(index), differences);
            }
        } else if (!broker.equals(mock)) {
            differences.add(path + ": broker " + broker + ", mock " + mock);
        }
    }
}
