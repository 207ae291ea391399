package dev.wirecord.net.mock.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The logs of a partition's replicas. The in-sync replicas share the leader's log, and each other replica has a snapshot. */
public final class ReplicaLogs {

    private final Storage storage;

    /** Snapshots share their batches with the leader's log, and do not count towards the storage limit. */
    private final Map<Integer, PartitionLog> lagging = new HashMap<>();

    private PartitionLog current;

    /** Creates an empty log that all replicas share. */
    public ReplicaLogs(Storage storage) {
        this.storage = storage;
        current = new PartitionLog(storage);
    }

    /** Returns the log of the leader, or of the last leader if there is none. */
    public PartitionLog current() {
        return current;
    }

    /** Returns the log of a replica. */
    public PartitionLog of(int broker) {
        return lagging.getOrDefault(broker, current);
    }

    /** Adds a replica that has no records yet. */
    public void add(int broker) {
        lagging.put(broker, new PartitionLog(storage));
    }

    /** Makes the leader's log the log of all in-sync replicas, which lose any record that the leader lacks. */
    public void replicate(int leader, List<Integer> inSync, List<Integer> assigned) {
        for (int broker : assigned) {
            if (!inSync.contains(broker)) {
                lagging.computeIfAbsent(broker, any -> current.snapshot());
            }
        }
        PartitionLog elected = of(leader);
        storage.force(elected.sizeInBytes());
        storage.release(current.sizeInBytes());
        current = elected;
        lagging.keySet().removeIf(broker -> inSync.contains(broker) || !assigned.contains(broker));
    }
}
