package dev.wirecord.net.raw;

import static org.apache.kafka.common.protocol.ApiKeys.CREATE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_ACLS;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Creates, describes and deletes ACLs in every version. The client is a super user, so Kafka does not enforce them either. */
final class AclScenario implements ClusterScenario {

    private static final String ANY =
            "resource_type_filter: 1, pattern_type_filter: 1, operation: 1, permission_type: 1";

    private final ClusterPair clusters;

    AclScenario(ClusterPair clusters) {
        this.clusters = clusters;
    }

    @Override
    public void beforeStopping() throws Exception {
        for (int version = CREATE_ACLS.oldestVersion(); version <= CREATE_ACLS.latestVersion(); version++) {
            clusters.write(1, CREATE_ACLS, version, "{creations: " + creations() + "}");
            for (String filter : filters()) {
                clusters.read(1, DESCRIBE_ACLS, version, filter);
            }
            List<String> overlapping = List.of(
                    filter("resource_name_filter: 'orders'"), filter("operation: 4"), filter("host_filter: 'none'"));
            clusters.write(1, DELETE_ACLS, version, "{filters: " + overlapping + "}");
            clusters.read(1, DESCRIBE_ACLS, version, "{" + ANY + "}");
            clusters.write(1, DELETE_ACLS, version, "{filters: [{" + ANY + "}, " + filter("operation: 99") + "]}");
            clusters.read(1, DESCRIBE_ACLS, version, "{" + ANY + "}");
        }
    }

    /** Returns valid, duplicate and invalid ACLs. */
    private static List<String> creations() {
        List<String> changes = new ArrayList<>(List.of(
                "resource_name: 'orders'",
                "resource_name: 'ord'",
                "resource_name: '*'",
                "resource_name: ''",
                "resource_pattern_type: 4",
                "resource_pattern_type: 4, resource_name: 'ord'",
                "resource_pattern_type: 4, resource_name: '*'",
                "resource_pattern_type: 99",
                "resource_type: 4, resource_name: 'kafka-cluster'",
                "resource_type: " + ResourceType.values().length,
                "principal: 'User:*'",
                "principal: 'alice'",
                "permission_type: 2",
                "permission_type: 4",
                "operation: " + AclOperation.values().length));
        for (int type = ResourceType.TOPIC.code(); type < ResourceType.values().length; type++) {
            changes.add("resource_type: " + type);
        }
        for (int operation = AclOperation.ALL.code(); operation < AclOperation.values().length; operation++) {
            changes.add("operation: " + operation);
        }
        for (String host : List.of(
                "",
                "10.0.0.1",
                "10.0.0.0/8",
                "10.0.0.0/33",
                "10.0.0.256/8",
                "10/8",
                "fd00::/8",
                "fd00::/129",
                "fd00:/8")) {
            changes.add("host: '" + host + "'");
        }
        // Of two JSON members with the same name, the later one counts.
        String acl =
                "{resource_type: 2, resource_name: 'orders', resource_pattern_type: 3, principal: 'User:alice', host: '*', operation: 3, permission_type: 3, %s}";
        return changes.stream().map(acl::formatted).toList();
    }

    private static List<String> filters() {
        List<String> changes = new ArrayList<>(List.of(
                "resource_type_filter: 1",
                "resource_type_filter: 3",
                "resource_name_filter: ''",
                "principal_filter: 'User:alice'",
                "principal_filter: 'User:*'",
                "host_filter: '*'",
                "host_filter: '10.0.0.1'",
                "operation: 2",
                "operation: 3",
                "permission_type: 2"));
        for (PatternType type :
                List.of(PatternType.ANY, PatternType.MATCH, PatternType.LITERAL, PatternType.PREFIXED)) {
            for (String name : List.of("null", "'orders'", "'orders-eu'", "'*'")) {
                changes.add("pattern_type_filter: " + type.code() + ", resource_name_filter: " + name);
            }
        }
        return changes.stream().map(AclScenario::filter).toList();
    }

    private static String filter(String change) {
        return "{" + ANY + ", " + change + "}";
    }
}
