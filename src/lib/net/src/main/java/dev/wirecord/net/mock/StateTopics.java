package dev.wirecord.net.mock;

import java.util.OptionalInt;

/** The internal topics in which Kafka's coordinators keep their state. */
public interface StateTopics {

    /** Coordinators need no topics. */
    StateTopics NONE = new StateTopics() {
        @Override
        public boolean create(Coordination type) {
            return false;
        }

        @Override
        public OptionalInt leader(Coordination type, String key) {
            return OptionalInt.empty();
        }
    };

    /** Creates the topic of a coordinator type unless it exists, and returns whether it did. */
    boolean create(Coordination type);

    /** Returns the leader of a key's partition, which is -1 if it has none; empty if the topic does not exist. */
    OptionalInt leader(Coordination type, String key);
}
