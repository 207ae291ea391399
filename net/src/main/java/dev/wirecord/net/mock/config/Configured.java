package dev.wirecord.net.mock.config;

import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Refusal;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Everything of one type that has options, such as all topics. */
public interface Configured {

    /** What has the options. */
    ResourceType type();

    /** The options. */
    Options options();

    /** The names of those that there are. */
    Collection<String> names();

    /**
     * The values that were set for one of them.
     *
     * @throws Refusal when there is none of that name
     */
    Map<String, String> values(String name, Caller caller);

    /**
     * Sets all values of one of them, in place of those that it had.
     *
     * @param isTrial whether only to check them
     * @throws Refusal when it cannot have them
     */
    void configure(String name, Map<String, String> values, boolean isTrial, Caller caller);

    /** What they get from all brokers where they have no value of their own, by the names that brokers have for it. */
    default BrokerDefaults inherited() {
        return BrokerDefaults.NONE;
    }

    /** Forgets what was set for those that are always there. */
    default void reset() {}

    /**
     * All options of one of them with their values.
     *
     * @throws Refusal when there is none of that name
     */
    default List<Setting> describe(String name, Caller caller) {
        Map<String, String> values = values(name, caller);
        return options().all().stream()
                .map(option -> Setting.of(type(), option, values, inherited()))
                .toList();
    }
}
