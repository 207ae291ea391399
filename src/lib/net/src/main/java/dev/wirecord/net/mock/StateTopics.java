package dev.wirecord.net.mock;

import java.util.Optional;

/** The internal topics in which Kafka's coordinators keep their state. */
public interface StateTopics {

    /** Coordinators need no topics. */
    StateTopics NONE = new StateTopics() {
        @Override
        public boolean create(Coordination type) {
            return false;
        }

        @Override
        public Optional<StatePartition> partition(Coordination type, String key) {
            return Optional.empty();
        }
    };

    /** Creates the topic of a coordinator type unless it exists, and returns whether it did. */
    boolean create(Coordination type);

    /** Returns the partition of a key; empty if the topic does not exist. */
    Optional<StatePartition> partition(Coordination type, String key);
}
