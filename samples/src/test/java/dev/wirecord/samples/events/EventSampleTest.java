package dev.wirecord.samples.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.oracle.broker.SharedBroker;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EventSampleTest {

    @Test
    @Tag("slow")
    void theEventReturnsEqualFromATopic() throws Exception {
        var event = new ParcelShipped(7L, null, 2, Instant.ofEpochSecond(1, 5));

        assertEquals(event, EventSample.store(SharedBroker.get().bootstrapServers(), event));
    }
}
