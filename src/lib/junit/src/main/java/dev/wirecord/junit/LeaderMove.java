package dev.wirecord.junit;

import dev.wirecord.net.internal.probe.MockProbe;
import java.util.Optional;

/** A partition, and the in-sync follower that can become its leader. */
record LeaderMove(String topic, int partition, int leader) {

    /** Returns the move for the first partition of a request that has an in-sync follower. */
    static Optional<LeaderMove> of(Object request, MockProbe probe) {
        return Partitions.in(request, probe).stream()
                .flatMap(named -> probe.inSyncFollowers(named.topic(), named.partition()).stream()
                        .map(follower -> new LeaderMove(named.topic(), named.partition(), follower)))
                .findFirst();
    }
}
