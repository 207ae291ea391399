package dev.wirecord.jmh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.oracle.broker.SharedBroker;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClientCostTest {

    @Test
    void everyFormatPassesThroughBothClientsWithEachConfig() {
        List<String> lines = ClientCost.measure(SharedBroker.get().bootstrapServers(), 0, 1, 100, 0);

        assertEquals(
                24,
                lines.stream()
                        .map(line -> line.replaceFirst(" +\\d.*", ""))
                        .distinct()
                        .count(),
                lines::toString);
    }
}
