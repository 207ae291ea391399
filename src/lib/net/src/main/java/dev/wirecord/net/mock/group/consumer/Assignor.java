package dev.wirecord.net.mock.group.consumer;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Distributes partitions among members. */
interface Assignor {

    /**
     * A member as an assignor sees it.
     *
     * @param id its member id
     * @param place the identity that a static member keeps over restarts; otherwise the member id
     * @param topics its subscribed topics
     * @param former its previous target assignment
     */
    record Candidate(String id, String place, Set<ReadableTopic> topics, Set<TopicIdPartition> former) {}

    /** Assigns each subscribed partition to one member. The result has an entry for every member. */
    Map<String, Set<TopicIdPartition>> assign(List<Candidate> members);
}
