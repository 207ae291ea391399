package dev.wirecord.net.mock.config;

import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Refusal;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The configs of all resources of one type, such as all topics. */
public interface Configured {

    /** Returns the resource type. */
    ResourceType type();

    /** Returns the config definitions. */
    Options options();

    /** Returns the names of the existing resources. */
    Collection<String> names();

    /**
     * Returns the configs that are set on a resource.
     *
     * @throws Refusal if the resource does not exist
     */
    Map<String, String> values(String name, Caller caller);

    /**
     * Replaces all configs of a resource.
     *
     * @param isTrial whether to validate only
     * @throws Refusal if the configs are invalid
     */
    void configure(String name, Map<String, String> values, boolean isTrial, Caller caller);

    /** Returns the broker defaults that apply where a resource has no value of its own. */
    default BrokerDefaults inherited() {
        return BrokerDefaults.NONE;
    }

    /** Clears the configs of resources that always exist. */
    default void reset() {}

    /**
     * Describes all configs of a resource.
     *
     * @throws Refusal if the resource does not exist
     */
    default List<Setting> describe(String name, Caller caller) {
        Map<String, String> values = values(name, caller);
        return options().all().stream()
                .map(option -> Setting.of(type(), option, values, inherited()))
                .toList();
    }
}
