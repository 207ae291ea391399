package dev.wirecord.net.mock.config;

import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The configs of all resources of one type, such as all topics. */
public interface Configured {

    /** Returns the resource type. */
    ResourceType type();

    /** Returns the config definitions. */
    ConfigDefinitions definitions();

    /** Returns the names of the existing resources. */
    Collection<String> names();

    /**
     * Returns the configs that are set on a resource.
     *
     * @throws ApiErrorException if the resource does not exist
     */
    Map<String, String> values(String name, MockRequestContext context);

    /**
     * Replaces all configs of a resource.
     *
     * @param isTrial whether to validate only
     * @throws ApiErrorException if the configs are invalid
     */
    void configure(String name, Map<String, String> values, boolean isTrial, MockRequestContext context);

    /** Returns the broker defaults that apply where a resource has no value of its own. */
    default BrokerDefaults inherited() {
        return BrokerDefaults.NONE;
    }

    /** Clears the configs of resources that always exist. */
    default void reset() {}

    /**
     * Describes all configs of a resource.
     *
     * @throws ApiErrorException if the resource does not exist
     */
    default List<Setting> describe(String name, MockRequestContext context) {
        Map<String, String> values = values(name, context);
        return definitions().all().stream()
                .map(definition -> Setting.of(type(), definition, values, inherited(), context.broker()))
                .toList();
    }
}
