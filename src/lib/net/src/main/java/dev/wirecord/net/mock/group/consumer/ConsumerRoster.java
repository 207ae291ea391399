package dev.wirecord.net.mock.group.consumer;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The members of a consumer group, in join order. */
final class ConsumerRoster {

    private final Map<String, ConsumerMember> byId = new LinkedHashMap<>();

    Collection<ConsumerMember> members() {
        return List.copyOf(byId.values());
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    Optional<ConsumerMember> find(String memberId) {
        return Optional.ofNullable(byId.get(memberId));
    }

    Optional<ConsumerMember> findStatic(String instanceId) {
        return byId.values().stream()
                .filter(member -> instanceId.equals(member.instanceId()))
                .findFirst();
    }

    /**
     * Returns the member that a request identifies.
     *
     * @throws ApiErrorException if there is no such member, or another one has its instance id
     */
    ConsumerMember require(String memberId, @Nullable String instanceId) {
        ConsumerMember member = (instanceId == null ? find(memberId) : findStatic(instanceId))
                .orElseThrow(() -> new ApiErrorException(
                        KafkaError.UNKNOWN_MEMBER_ID, "member \"" + memberId + "\" is not in the group"));
        if (!member.id().equals(memberId)) {
            throw new ApiErrorException(
                    KafkaError.FENCED_INSTANCE_ID, "the static member was fenced by another with the same instance id");
        }
        return member;
    }

    void add(ConsumerMember member) {
        byId.put(member.id(), member);
    }

    void remove(ConsumerMember member) {
        byId.remove(member.id());
    }

    /** Returns whether no other member owns a partition. */
    boolean isFree(TopicIdPartition partition, ConsumerMember member) {
        return byId.values().stream().noneMatch(other -> other != member && other.holds(partition));
    }

    boolean isSubscribedTo(String topic) {
        return byId.values().stream().anyMatch(member -> member.subscription().includes(topic));
    }

    /** Returns whether the group has members, and all use the classic protocol. */
    boolean isClassic() {
        return !isEmpty()
                && byId.values().stream().allMatch(member -> member.classic().isPresent());
    }
}
