package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An event with a list of times and positions. */
@KafkaEvent
public record ParcelScanned(
        UUID eventId, String trackingCode, @Nullable LocalDate expectedOn, Boolean isInsured, List<Scan> scans) {

    public enum Stage {
        PICKED_UP,
        IN_TRANSIT,
        AT_CUSTOMS,
        OUT_FOR_DELIVERY
    }

    public record Scan(Instant at, Stage stage, String city, double latitude, double longitude) {}
}
