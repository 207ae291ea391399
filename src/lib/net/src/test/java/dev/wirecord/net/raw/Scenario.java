package dev.wirecord.net.raw;

import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A sequence of requests that runs once per version.
 *
 * @param apis the APIs whose versions rise together, from the oldest to the latest; all others use their latest version
 */
record Scenario(String name, Script script, List<ApiKeys> apis) {

    interface Script {
        void run(Session session) throws Exception;
    }

    Scenario(String name, Script script, ApiKeys... apis) {
        this(name, script, List.of(apis));
    }

    @Override
    public String toString() {
        return name;
    }
}
