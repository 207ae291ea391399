package dev.wirecord.testing;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.type.TaggedFields;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@link RoundTrip} with classes that have no {@code equals}. */
@SuppressWarnings({"wirecord", "NullAway"}) // These classes have no wire lock, and their fields start as null.
class ClassesTest {

    static class Base {
        @KafkaField(tag = 3)
        String tenant;

        TaggedFields unknown;
    }

    @KafkaEvent(byName = false, versions = "1-2")
    static class Shipment extends Base {
        byte[] label;
        List<Parcel> parcels;

        @KafkaField(versions = "2+", ignorable = true)
        int priority;
    }

    static class Parcel {
        private int grams;

        int getGrams() {
            return Math.min(grams, 1000);
        }

        void setGrams(int grams) {
            this.grams = grams;
        }
    }

    @KafkaEvent(byName = true)
    abstract static sealed class Block {
        Date day;
    }

    static final class Mined extends Block {
        Timestamp at;
        BigInteger number;
        BigInteger gas;
        Map<String, List<BigInteger>> fees;
        final List<String> miners = new ArrayList<>();
    }

    @Test
    void checksASealedClassWithRandomDatesAndIntegers() {
        RoundTrip.of(Block.class).check();
    }

    @Test
    void findsAGetterThatChangesItsFieldAlthoughTheBytesRoundTrip() {
        Shipment shipment = new Shipment();
        shipment.parcels = List.of(new Parcel());
        shipment.priority = 1;
        RoundTrip.of(Shipment.class).iterations(0).examples(shipment).check();

        shipment.parcels.get(0).setGrams(1001);

        String message = assertThrows(
                        AssertionError.class,
                        RoundTrip.of(Shipment.class).iterations(0).examples(shipment)::check)
                .getMessage();
        assertTrue(message.contains("parcels[0].grams") && message.contains("1001"), message);
    }

    @KafkaEvent(byName = false)
    static class Refund extends Base {
        @KafkaField(tag = 150)
        long cents;
    }

    @Test
    void randomUnknownTagsFillTheGapsBetweenKnownOnes() {
        RoundTrip.of(Refund.class).iterations(2000).check();
    }
}
