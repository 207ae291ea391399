package dev.wirecord.net.mock.group.classic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupRequest.JoinGroupRequestProtocol;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.group.Identity;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The members of a classic group, their leader and their common protocols. */
final class Roster {

    private final Map<String, ClassicMember> byId = new LinkedHashMap<>();
    private String leader = "";

    List<ClassicMember> members() {
        return List.copyOf(byId.values());
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    boolean all(Predicate<ClassicMember> condition) {
        return byId.values().stream().allMatch(condition);
    }

    Optional<ClassicMember> find(String memberId) {
        return Optional.ofNullable(byId.get(memberId));
    }

    Optional<ClassicMember> findStatic(String instanceId) {
        return byId.values().stream()
                .filter(member -> instanceId.equals(member.instanceId()))
                .findFirst();
    }

    /**
     * Returns the member that a request identifies.
     *
     * @throws ApiErrorException if there is no such member, or another one has its instance id
     */
    ClassicMember require(Identity client) {
        Optional<ClassicMember> found =
                client.instanceId() == null ? find(client.memberId()) : findStatic(client.instanceId());
        ClassicMember member = found.orElseThrow(() -> new ApiErrorException(
                KafkaError.UNKNOWN_MEMBER_ID, "member \"" + client.memberId() + "\" is not in the group"));
        if (!member.id().equals(client.memberId())) {
            throw new ApiErrorException(
                    KafkaError.FENCED_INSTANCE_ID, "the static member was fenced by member \"" + member.id() + "\"");
        }
        return member;
    }

    void add(ClassicMember member) {
        byId.put(member.id(), member);
        if (leader.isEmpty()) {
            leader = member.id();
        }
    }

    void remove(ClassicMember member) {
        byId.remove(member.id());
        if (leader.equals(member.id())) {
            leader = byId.keySet().stream().findFirst().orElse("");
        }
    }

    /** Replaces a member, also as the leader. */
    void replace(ClassicMember former, ClassicMember successor) {
        byId.remove(former.id());
        byId.put(successor.id(), successor);
        if (leader.equals(former.id())) {
            leader = successor.id();
        }
    }

    /** Returns the leader's member id; empty in an empty group. */
    String leader() {
        return leader;
    }

    boolean isLeader(ClassicMember member) {
        return leader.equals(member.id());
    }

    /** Elects a leader among the members that have joined, and returns false if none has. */
    boolean electLeader() {
        Optional<ClassicMember> present = find(leader)
                .filter(ClassicMember::isJoining)
                .or(() ->
                        byId.values().stream().filter(ClassicMember::isJoining).findFirst());
        present.ifPresent(member -> leader = member.id());
        return present.isPresent();
    }

    Duration rebalanceTimeout() {
        return byId.values().stream()
                .map(ClassicMember::rebalanceTimeout)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Returns whether all members support one of the protocols of a joining client. */
    boolean understands(JoinGroupRequest request) {
        return request.protocols().stream().anyMatch(protocol -> all(member -> knows(member, protocol.name())));
    }

    private static boolean knows(ClassicMember member, String protocol) {
        return member.protocols().stream().anyMatch(known -> known.name().equals(protocol));
    }

    /** Selects the protocol that most members prefer among those that all support. */
    String vote() {
        Map<String, Integer> votes = new HashMap<>();
        for (ClassicMember member : byId.values()) {
            member.protocols().stream()
                    .map(JoinGroupRequestProtocol::name)
                    .filter(protocol -> all(other -> knows(other, protocol)))
                    .findFirst()
                    .ifPresent(protocol -> votes.merge(protocol, 1, Integer::sum));
        }
        return votes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }
}
