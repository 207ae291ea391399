package dev.wirecord.net.mock;

import java.time.Duration;
import java.util.List;

/**
 * A snapshot of the partition of an internal topic in which a coordinator stores the state of a key.
 *
 * @param index the partition index
 * @param leader the broker id of the leader; -1 if there is none
 * @param leaderAge the real time since the leader changed
 * @param inSync the in-sync replicas
 * @param lacksReplicas whether writes cannot complete because of min.insync.replicas
 */
public record StatePartition(int index, int leader, Duration leaderAge, List<Integer> inSync, boolean lacksReplicas) {}
