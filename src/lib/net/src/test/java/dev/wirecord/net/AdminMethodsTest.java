package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.net.clients.AdminMethods;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/** Tools for administrators get an answer to whatever they ask the mock, if only that it cannot do that. */
class AdminMethodsTest {

    /** These ask no broker. */
    private static final Set<String> LOCAL =
            Set.of("close", "metrics", "registerMetricForSubscription", "unregisterMetricFromSubscription");

    /** What only real controllers can do. */
    static final Set<String> CONTROLLERS =
            Set.of("addRaftVoter", "removeRaftVoter", "unregisterBroker", "unregisterController", "updateFeatures");

    @Test
    void nothingIsLeftOpen() throws Exception {
        try (MockBroker kafka = MockBroker.start()) {
            Map<String, String> outcomes = AdminMethods.outcomes(kafka.address(), Set.of());

            assertFalse(outcomes.containsValue("TimeoutException"), outcomes::toString);
            outcomes.forEach((method, outcome) ->
                    assertEquals(CONTROLLERS.contains(method), outcome.equals("UnsupportedVersionException"), method));
            Set<String> methods = Arrays.stream(Admin.class.getMethods())
                    .filter(method -> Modifier.isAbstract(method.getModifiers()))
                    .map(Method::getName)
                    .filter(method -> !LOCAL.contains(method))
                    .collect(Collectors.toCollection(TreeSet::new));
            assertEquals(methods, outcomes.keySet());
        }
    }
}
