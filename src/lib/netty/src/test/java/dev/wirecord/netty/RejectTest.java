package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterCall;
import dev.wirecord.netty.ProductionServiceTest.NoteRequest;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.logging.Logger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A handler rejects a request whose response has no error field. */
class RejectTest extends ServiceFixture {

    @ParameterizedTest
    @EnumSource
    void theConnectionClosesWithAWarning(Host host) {
        Filter notes =
                Filter.serve(NoteRequest.class, (request, context) -> context.reject(KafkaError.POLICY_VIOLATION));
        InetSocketAddress server = start(host, List.of(notes));
        List<String> log = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(FilterCall.class.getName());
        logger.setFilter(record -> log.add(record.getLevel() + " " + record.getMessage()));
        try (KafkaConnection client = KafkaConnection.open(server.getHostString() + ":" + server.getPort())) {
            assertThrows(
                    ExecutionException.class,
                    () -> client.send(new NoteRequest("")).get(TIMEOUT_SECONDS, SECONDS));
        } finally {
            logger.setFilter(null);
        }

        List<String> lines =
                log.stream().filter(line -> line.contains("POLICY_VIOLATION")).toList();
        assertEquals(1, lines.size(), log::toString);
        assertTrue(
                lines.get(0).matches("WARNING Closed the connection .* add a KafkaError component .*"), lines.get(0));
    }
}
