package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.Entity;
import dev.wirecord.net.clients.ClientVersions;
import dev.wirecord.net.clients.Programs;
import dev.wirecord.net.filter.Filter;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients of Kafka 3.9 send names where newer ones send ids. They must not notice that filters rename them. */
@Tag("slow")
class OlderClientsThroughFiltersTest {
    private static final String PREFIX = "tenant.";

    @ParameterizedTest
    @ValueSource(strings = {"produce", "transactions", "classicGroup", "consumerGroup", "admin"})
    void resultsAreThoseWithoutFilters(String program) throws Exception {
        Set<String> names = ConcurrentHashMap.newKeySet();
        Filter prefix = (request, context, next) -> next.send(request.rename((type, name) -> PREFIX + name))
                .thenApply(response -> response.rename((type, name) -> name.substring(PREFIX.length())));
        Filter ownOnly = Filter.authorize(
                (type, name, context) -> name.startsWith(PREFIX) ? KafkaError.NONE : KafkaError.UNKNOWN_TOPIC_ID);
        Filter noting = (request, context, next) -> {
            for (Entity entity : request.entities()) {
                entity.name().ifPresent(names::add);
            }
            return next.send(request);
        };
        try (URLClassLoader older = ClientVersions.olderClients();
                MockBroker kafka = MockBroker.start();
                KafkaProxy proxy = KafkaProxy.builder(kafka.address())
                        .filter(prefix)
                        .filter(ownOnly)
                        .filter(noting)
                        .start()) {
            Class<?> programs = older.loadClass(Programs.class.getName());

            // The same topic twice: without the prefix, creating it again would fail.
            assertEquals(
                    ClientVersions.run(programs, program, kafka.address(), "orders"),
                    ClientVersions.run(programs, program, proxy.address(), "orders"));
            assertFalse(names.isEmpty());
            assertEquals(
                    List.of(),
                    names.stream().filter(name -> !name.startsWith(PREFIX)).toList());
        }
    }
}
