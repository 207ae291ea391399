package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;

/** Another thread can set a newer field after the serializer has chosen the version. */
class ChangingValueTest {

    @KafkaEvent(byName = false, versions = "1-2")
    @SuppressWarnings("wirecord") // There is no wire lock.
    static final class Lobby {
        @KafkaField(versions = "2+")
        private List<String> guests;

        private transient List<String> arriving;

        public List<String> getGuests() {
            List<String> snapshot = guests;
            guests = arriving == null ? guests : arriving;
            return snapshot;
        }

        public void setGuests(List<String> guests) {
            this.guests = guests;
        }
    }

    @Test
    void aHigherVersionOfTheRangeTakesTheNewField() {
        WirecordSerde<Lobby> serde = WirecordSerde.of(Lobby.class);

        byte[] bytes = serde.serializer().serialize("lobbies", changing());

        assertEquals(
                List.of("ann"),
                serde.deserializer().deserialize("lobbies", bytes).getGuests());
    }

    @Test
    void theEndOfTheRangeStillHolds() {
        WirecordSerde<Lobby> serde = WirecordSerde.of(Lobby.class, "1-1");

        assertThrows(SerializationException.class, () -> serde.serializer().serialize("lobbies", changing()));
    }

    private static Lobby changing() {
        Lobby lobby = new Lobby();
        lobby.arriving = List.of("ann");
        return lobby;
    }
}
