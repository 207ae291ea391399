package dev.wirecord.conversation;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.plan.MessagePlan;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Replaces the broker addresses in responses. Clients connect to every broker that a response names, so without this
 * they bypass a proxy or gateway after their first request.
 *
 * <pre>{@code
 * BrokerAddresses addresses =
 *         new BrokerAddresses(registry, broker -> broker.at("gateway.example.com", 19092 + broker.nodeId()));
 * Exchange exchange = conversation.response(response);
 * conversation.answer(exchange, addresses.replace(exchange, response)).forEach(this::send);
 * }</pre>
 *
 * <p>Thread-safe if the replacement is. Instances are cheap to create.
 */
public final class BrokerAddresses {

    /** The Kafka APIs whose responses contain broker or controller addresses. */
    private static final Set<Integer> APIS = Set.of(
            ApiKeys.PRODUCE,
            ApiKeys.FETCH,
            ApiKeys.METADATA,
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.VOTE,
            ApiKeys.BEGIN_QUORUM_EPOCH,
            ApiKeys.END_QUORUM_EPOCH,
            ApiKeys.DESCRIBE_QUORUM,
            ApiKeys.FETCH_SNAPSHOT,
            ApiKeys.DESCRIBE_CLUSTER,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.UPDATE_RAFT_VOTER);

    private final CodecRegistry registry;
    private final UnaryOperator<BrokerAddress> replacement;

    /**
     * Creates a rewriter for the addresses in all responses.
     *
     * @param registry provides the response schemas
     * @param replacement maps a broker's address to the one that clients get. It is not called for a placeholder, such
     *     as a coordinator that is not available yet
     */
    public BrokerAddresses(CodecRegistry registry, UnaryOperator<BrokerAddress> replacement) {
        this.registry = Objects.requireNonNull(registry, "registry");
        this.replacement = Objects.requireNonNull(replacement, "replacement");
    }

    /** Returns whether the responses of a Kafka API can contain addresses. */
    public static boolean areIn(int apiKey) {
        return APIS.contains(apiKey);
    }

    /**
     * Replaces the addresses in the response of an exchange, as {@link #replace(RequestId, ByteBuffer)} does. A raw SASL
     * token is returned unchanged.
     */
    public ByteBuffer replace(Exchange exchange, ByteBuffer answer) {
        return exchange.isToken() ? answer : replace(exchange.id(), answer);
    }

    /**
     * Replaces the addresses in a response. The frame is read in place, and only as far as addresses can occur.
     *
     * @param id the request that the response belongs to
     * @param response the broker's frame with its size prefix; its position does not change
     * @return the frame for the client; the given one if nothing in it changes
     * @throws KafkaCodecException if the registry does not know the API and version, or the part that is read is
     *     malformed
     */
    public ByteBuffer replace(RequestId id, ByteBuffer response) {
        if (!areIn(id.apiKey())) {
            return response;
        }
        MessagePlan plan = MessagePlan.of(registry.response(id.apiKey()), id.apiVersion());
        try {
            return AddressWalk.replace(plan, response, replacement);
        } catch (KafkaCodecException e) {
            throw e.in(plan.schema().name(), plan.version());
        }
    }
}
