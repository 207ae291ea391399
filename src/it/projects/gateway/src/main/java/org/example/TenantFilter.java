package org.example;

import static dev.wirecord.conversation.ApiKeys.*;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.kafka.IncrementalAlterConfigsRequest;
import dev.wirecord.net.filter.*;
import dev.wirecord.net.rule.RequestContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives each tenant its own topics, groups and transactional ids: "orders" of the tenant "acme" is "acme.orders". */
public final class TenantFilter implements Filter {

    /** The APIs that act only on what they name. ACLs, quotas, reassignments and the brokers' own APIs are for operators. */
    // spotless:off
    private static final Set<Integer> TENANT_APIS = Set.of(
            API_VERSIONS, METADATA, DESCRIBE_CLUSTER, FIND_COORDINATOR, PRODUCE, FETCH, LIST_OFFSETS, OFFSET_FOR_LEADER_EPOCH,
            CREATE_TOPICS, CREATE_PARTITIONS, DELETE_TOPICS, DELETE_RECORDS, DESCRIBE_TOPIC_PARTITIONS, DESCRIBE_LOG_DIRS,
            DESCRIBE_CONFIGS, INCREMENTAL_ALTER_CONFIGS, LIST_CONFIG_RESOURCES, OFFSET_COMMIT, OFFSET_FETCH, OFFSET_DELETE,
            JOIN_GROUP, SYNC_GROUP, HEARTBEAT, LEAVE_GROUP, LIST_GROUPS, DESCRIBE_GROUPS, DELETE_GROUPS,
            CONSUMER_GROUP_HEARTBEAT, CONSUMER_GROUP_DESCRIBE, SHARE_GROUP_HEARTBEAT, SHARE_GROUP_DESCRIBE, SHARE_FETCH,
            SHARE_ACKNOWLEDGE, DESCRIBE_SHARE_GROUP_OFFSETS, ALTER_SHARE_GROUP_OFFSETS, DELETE_SHARE_GROUP_OFFSETS,
            INIT_PRODUCER_ID, ADD_PARTITIONS_TO_TXN, ADD_OFFSETS_TO_TXN, TXN_OFFSET_COMMIT, END_TXN, LIST_TRANSACTIONS,
            DESCRIBE_TRANSACTIONS, DESCRIBE_PRODUCERS);
    // spotless:on

    private static final Set<Byte> TOPIC_AND_GROUP_CONFIGS = Set.of((byte) 2, (byte) 32);

    /** No dots or underscores, so that the names of two tenants can never be equal or collide. */
    private static final Pattern SUBJECT = Pattern.compile("CN=([a-z0-9-]+)");

    private final Function<RequestContext, String> tenantOf;

    private TenantFilter(Function<RequestContext, String> tenantOf) {
        this.tenantOf = tenantOf;
    }

    /** Returns two filters. The first resolves topic ids through the second, which hides foreign topics, so theirs are unknown. */
    public static List<Filter> of(Function<RequestContext, String> tenantOf) {
        return List.of(Filter.authorize((type, name, context) -> KafkaError.NONE), new TenantFilter(tenantOf));
    }

    /** Returns the tenant of a client whose certificate has the subject {@code CN=tenant}. */
    public static String fromCertificate(RequestContext context) {
        String subject = context.clientCertificate()
                .orElseThrow()
                .getSubjectX500Principal()
                .getName();
        Matcher name = SUBJECT.matcher(subject);
        if (!name.matches()) {
            throw new IllegalArgumentException("the certificate's subject must match " + SUBJECT);
        }
        return name.group(1);
    }

    @Override
    public CompletionStage<Response> filter(Request request, FilterContext context, Next next) {
        String prefix = tenantOf.apply(context) + ".";
        if (!TENANT_APIS.contains(request.apiKey()) || altersSharedConfigs(request)) {
            return context.reject(KafkaError.CLUSTER_AUTHORIZATION_FAILED);
        }
        EntityMapper ownOnly = (type, name) -> name.startsWith(prefix) ? name.substring(prefix.length()) : null;
        return next.send(request.rename((type, name) -> prefix + name)).thenApply(response -> response.rename(ownOnly));
    }

    private static boolean altersSharedConfigs(Request request) {
        return request.apiKey() == INCREMENTAL_ALTER_CONFIGS
                && !((IncrementalAlterConfigsRequest) request.body())
                        .resources().stream().allMatch(each -> TOPIC_AND_GROUP_CONFIGS.contains(each.resourceType()));
    }
}
