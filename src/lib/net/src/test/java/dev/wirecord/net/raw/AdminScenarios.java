package dev.wirecord.net.raw;

import static org.apache.kafka.common.protocol.ApiKeys.ADD_RAFT_VOTER;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_CLIENT_QUOTAS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_SHARE_GROUP_STATE;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLIENT_QUOTAS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLUSTER;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_QUORUM;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS;
import static org.apache.kafka.common.protocol.ApiKeys.EXPIRE_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.INITIALIZE_SHARE_GROUP_STATE;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_CONFIG_RESOURCES;
import static org.apache.kafka.common.protocol.ApiKeys.READ_SHARE_GROUP_STATE;
import static org.apache.kafka.common.protocol.ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY;
import static org.apache.kafka.common.protocol.ApiKeys.REMOVE_RAFT_VOTER;
import static org.apache.kafka.common.protocol.ApiKeys.RENEW_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_AUTHENTICATE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_HANDSHAKE;
import static org.apache.kafka.common.protocol.ApiKeys.STREAMS_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE;
import static org.apache.kafka.common.protocol.ApiKeys.UNREGISTER_BROKER;
import static org.apache.kafka.common.protocol.ApiKeys.UNREGISTER_CONTROLLER;
import static org.apache.kafka.common.protocol.ApiKeys.UPDATE_FEATURES;
import static org.apache.kafka.common.protocol.ApiKeys.WRITE_SHARE_GROUP_STATE;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios about the cluster, configs, quotas and security. They change nothing that other tests of the shared broker see. */
final class AdminScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("boolean configs", AdminScenarios::booleanConfigs, INCREMENTAL_ALTER_CONFIGS),
            new Scenario("api versions", AdminScenarios::apiVersions, API_VERSIONS),
            new Scenario("cluster", AdminScenarios::cluster, DESCRIBE_CLUSTER, DESCRIBE_QUORUM),
            new Scenario(
                    "configs",
                    AdminScenarios::configs,
                    DESCRIBE_CONFIGS,
                    ALTER_CONFIGS,
                    INCREMENTAL_ALTER_CONFIGS,
                    LIST_CONFIG_RESOURCES),
            new Scenario("quotas", AdminScenarios::quotas, ALTER_CLIENT_QUOTAS, DESCRIBE_CLIENT_QUOTAS),
            new Scenario("scram", AdminScenarios::scram, ALTER_USER_SCRAM_CREDENTIALS, DESCRIBE_USER_SCRAM_CREDENTIALS),
            new Scenario(
                    "security",
                    AdminScenarios::security,
                    DESCRIBE_ACLS,
                    CREATE_ACLS,
                    DELETE_ACLS,
                    CREATE_DELEGATION_TOKEN,
                    RENEW_DELEGATION_TOKEN,
                    EXPIRE_DELEGATION_TOKEN,
                    DESCRIBE_DELEGATION_TOKEN));

    /** The APIs that only the broker offers. */
    private static final Set<ApiKeys> NOT_OFFERED = EnumSet.of(
            // Offered only by a mock with SASL; AuthenticationAgreesTest compares them.
            SASL_HANDSHAKE,
            SASL_AUTHENTICATE,
            // The mock's controllers and features cannot be changed.
            UPDATE_FEATURES,
            UNREGISTER_BROKER,
            UNREGISTER_CONTROLLER,
            ADD_RAFT_VOTER,
            REMOVE_RAFT_VOTER,
            // The mock has no Streams groups.
            STREAMS_GROUP_HEARTBEAT,
            STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
            // Only brokers send these, to each other.
            INITIALIZE_SHARE_GROUP_STATE,
            READ_SHARE_GROUP_STATE,
            WRITE_SHARE_GROUP_STATE,
            DELETE_SHARE_GROUP_STATE,
            READ_SHARE_GROUP_STATE_SUMMARY);

    private static final String TOPIC = "resource_type: 2, resource_name: '$n'";

    private AdminScenarios() {}

    private static void apiVersions(Session s) throws Exception {
        String software = "client_software_name: 'raw', client_software_version: '1.0'";
        apiVersions(s, software);
        if (s.version(API_VERSIONS) >= 3) {
            apiVersions(s, "client_software_name: 'not valid', client_software_version: '1.0'");
        }
        apiVersions(s, software + ", node_id: 1");
        apiVersions(s, software + ", node_id: 1, cluster_id: 'other'");
    }

    private static void apiVersions(Session s, String fields) throws Exception {
        JsonNode response = s.send(API_VERSIONS, "{" + fields + "}");
        Session.removeIf(
                response.path("api_keys"),
                api -> NOT_OFFERED.contains(ApiKeys.forId(api.path("api_key").asInt())));
    }

    private static void cluster(Session s) throws Exception {
        for (String request : List.of(
                "",
                "include_cluster_authorized_operations: true, include_fenced_brokers: true",
                "endpoint_type: 2",
                "endpoint_type: 9")) {
            s.send(DESCRIBE_CLUSTER, "{" + request + "}");
        }
        for (String topics : List.of(
                "{topic_name: '__cluster_metadata', partitions: [{}]}",
                "{topic_name: '$n', partitions: [{}]}",
                "{topic_name: '__cluster_metadata', partitions: [{partition_index: 1}]}")) {
            s.send(DESCRIBE_QUORUM, "{topics: [" + topics + "]}");
        }
    }

    private static void booleanConfigs(Session s) throws Exception {
        String topic =
                "{topics: [{name: '$n', num_partitions: 1, replication_factor: 1, configs: [{name: 'preallocate', value: '%s'}]}]}";
        s.send(CREATE_TOPICS, topic.formatted("Yes"));
        Session.removeIf(
                s.send(CREATE_TOPICS, topic.formatted("False")).at("/topics/0/configs"),
                config -> !config.path("name").asText().equals("preallocate"));
        String group = "resource_type: 32, resource_name: '$n'";
        s.awaitMetadata();
        s.send(INCREMENTAL_ALTER_CONFIGS, """
                {resources: [{%s, configs: [{name: 'unclean.leader.election.enable', value: ' TRUE '}]},
                             {%s, configs: [{name: 'share.renew.acknowledge.enable', value: 'fAlSe'}]}]}""".formatted(TOPIC, group));
        s.awaitMetadata();
        s.send(DESCRIBE_CONFIGS, """
                {include_synonyms: true,
                 resources: [{%s, configuration_keys: ['preallocate', 'unclean.leader.election.enable']},
                             {%s, configuration_keys: ['share.renew.acknowledge.enable']}]}""".formatted(TOPIC, group));
    }

    private static void configs(Session s) throws Exception {
        s.createTopic(1);
        String valid = "{" + TOPIC + ", configs: [{name: 'retention.ms', value: '7654321'}]}";
        for (var api : List.of(ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS)) {
            for (String configs : List.of(
                    "{name: 'unknown', value: '1'}",
                    "{name: 'retention.ms', value: 'soon'}",
                    "{name: 'retention.ms'}",
                    "{name: 'retention.ms', value: '1'}, {name: 'retention.ms', value: '2'}")) {
                s.send(api, "{resources: [{" + TOPIC + ", configs: [" + configs + "]}]}");
            }
            for (String resources : List.of(
                    "{resource_type: 2, resource_name: '$n-unknown'}",
                    "{resource_type: 2}",
                    "{resource_type: 99, resource_name: '$n'}",
                    "{resource_type: 4, resource_name: 'x'}",
                    valid)) {
                s.send(api, "{resources: [" + resources + "]}");
            }
        }
        // Kafka 4.4.0 never responds to an AlterConfigs request with a duplicate resource.
        s.send(INCREMENTAL_ALTER_CONFIGS, "{resources: [" + valid + ", {" + TOPIC + "}]}");
        for (String config : List.of(
                "name: 'cleanup.policy', value: 'compact', config_operation: 2",
                "name: 'retention.ms', value: '1', config_operation: 2",
                "name: 'segment.ms', config_operation: 1")) {
            s.send(INCREMENTAL_ALTER_CONFIGS, "{resources: [{" + TOPIC + ", configs: [{" + config + "}]}]}");
        }
        s.awaitMetadata();
        String keys =
                "{" + TOPIC + ", configuration_keys: ['retention.ms', 'cleanup.policy', 'segment.ms', 'unknown']}";
        s.send(DESCRIBE_CONFIGS, "{include_synonyms: true, resources: [" + keys + ", " + keys + "]}");
        for (String resource : List.of(
                keys,
                "{resource_type: 4, resource_name: '1', configuration_keys: ['message.max.bytes', 'node.id']}",
                "{resource_type: 16, resource_name: '$n'}",
                "{resource_type: 32, resource_name: '$n', configuration_keys: ['share.isolation.level']}")) {
            s.send(DESCRIBE_CONFIGS, "{include_documentation: true, resources: [" + resource + "]}");
        }
        for (String resource : List.of(
                TOPIC,
                TOPIC + ", configuration_keys: []",
                "resource_type: 2, resource_name: '$n-unknown'",
                "resource_type: 2, resource_name: 'not valid'",
                "resource_type: 99, resource_name: '$n'",
                "resource_type: 4, resource_name: '9'",
                "resource_type: 4, resource_name: 'x'",
                "resource_type: 32",
                "resource_type: 16")) {
            s.send(DESCRIBE_CONFIGS, "{resources: [{" + resource + "}]}");
        }
        for (String types : List.of("", "2, 2", "32", "99")) {
            s.sendAndFilter(LIST_CONFIG_RESOURCES, "{resource_types: [" + types + "]}", "config_resources");
        }
    }

    private static void quotas(Session s) throws Exception {
        String user = "{entity_type: 'user', entity_name: '$n'}";
        String rate = "{key: 'producer_byte_rate', value: 1000000}";
        String valid = "{entity: [" + user + "], ops: [" + rate + "]}";
        for (String entries : List.of(
                "{entity: [], ops: [" + rate + "]}", "{entity: [" + user + ", " + user + "], ops: [" + rate + "]}",
                "{entity: [{entity_type: 'unknown', entity_name: '$n'}], ops: [" + rate + "]}",
                        "{entity: [" + user + "], ops: [" + rate + ", " + rate + "]}",
                "{entity: [" + user + "], ops: [{key: 'unknown', value: 1}]}",
                        "{entity: [" + user + "], ops: [{key: 'producer_byte_rate', value: -1}]}",
                valid + ", " + valid, valid)) {
            s.send(ALTER_CLIENT_QUOTAS, "{entries: [" + entries + "]}");
        }
        s.awaitMetadata();
        String filter = "{entity_type: 'user', match: '$n'}";
        for (String components : List.of(
                filter,
                filter + ", " + filter,
                "{entity_type: 'unknown', match: '$n'}",
                "{entity_type: 'user'}",
                "{entity_type: 'user', match_type: 9}",
                filter + ", {entity_type: 'ip', match_type: 2}")) {
            s.send(DESCRIBE_CLIENT_QUOTAS, "{components: [" + components + "]}");
        }
        for (String ops : List.of(
                "{key: 'consumer_byte_rate', value: 1000000}",
                "{key: 'request_percentage', value: 50}, {key: 'controller_mutation_rate', value: 50}",
                "{key: 'producer_byte_rate', remove: true}",
                "{key: 'consumer_byte_rate', remove: true}, {key: 'request_percentage', remove: true},"
                        + " {key: 'controller_mutation_rate', remove: true}",
                rate + ", {key: 'consumer_byte_rate', value: 1000000}",
                "{key: 'producer_byte_rate', remove: true}, {key: 'consumer_byte_rate', remove: true}")) {
            s.send(ALTER_CLIENT_QUOTAS, "{entries: [{entity: [" + user + "], ops: [" + ops + "]}]}");
            s.awaitMetadata();
            s.send(DESCRIBE_CLIENT_QUOTAS, "{components: [" + filter + "]}");
        }
    }

    private static void scram(Session s) throws Exception {
        String valid = "{name: '$n', mechanism: 1, iterations: 4096, salt: 'salt', salted_password: 'password'}";
        String deletion = "{name: '$n', mechanism: 1}";
        for (String request : List.of(
                "deletions: [" + deletion + "]",
                "upsertions: [" + valid.replace("4096", "1") + "]",
                "upsertions: [" + valid.replace("$n", "") + "]",
                "upsertions: [" + valid.replace("mechanism: 1", "mechanism: 9") + "]",
                "upsertions: [" + valid + ", " + valid + "]",
                "upsertions: [" + valid + "]",
                "upsertions: [" + valid + "], deletions: [" + deletion + "]")) {
            s.send(ALTER_USER_SCRAM_CREDENTIALS, "{" + request + "}");
        }
        s.awaitMetadata();
        s.send(DESCRIBE_USER_SCRAM_CREDENTIALS, "{users: [{name: '$n'}, {name: '$n-unknown'}]}");
        s.send(DESCRIBE_USER_SCRAM_CREDENTIALS, "{users: [{name: '$n'}, {name: '$n'}]}");
        s.send(ALTER_USER_SCRAM_CREDENTIALS, "{deletions: [" + deletion + "]}");
    }

    private static void security(Session s) throws Exception {
        String filter = "resource_type_filter: 1, pattern_type_filter: 1, operation: 1, permission_type: 1";
        s.send(DESCRIBE_ACLS, "{" + filter + "}");
        s.send(DELETE_ACLS, "{filters: [{" + filter + "}]}");
        s.send(
                CREATE_ACLS,
                "{creations: [{" + TOPIC
                        + ", resource_pattern_type: 3, principal: 'User:$n', host: '*', operation: 3, permission_type: 3}]}");
        for (var api : List.of(
                CREATE_DELEGATION_TOKEN, RENEW_DELEGATION_TOKEN, EXPIRE_DELEGATION_TOKEN, DESCRIBE_DELEGATION_TOKEN)) {
            // Kafka fills the error response with the principal and with timestamps of -1, which no client reads.
            s.send(api, "{}").retain("error_code", "tokens");
        }
    }
}
