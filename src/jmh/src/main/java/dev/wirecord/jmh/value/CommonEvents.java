package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The events of each {@link CommonShape}. */
@NullMarked
public final class CommonEvents {

    private CommonEvents() {}

    @KafkaEvent(byName = true)
    public record Visit(long id, String user, int millis, Device device, Place place) {}

    public record Device(String os, String browser, int width, int height) {}

    public record Place(String country, String city, double latitude, double longitude) {}

    @KafkaEvent(byName = true)
    public record Post(long id, String title, String body) {}

    @KafkaEvent(byName = true)
    public record Offer(String sku, String title, String slug, String city, String currency, String seller) {}

    @KafkaEvent(byName = true)
    public record Resource(long id, Map<String, String> labels) {}

    @KafkaEvent(byName = true)
    public record Product(String sku, String title, long cents, URI page, URI image, URI reviews) {}

    @KafkaEvent(byName = true)
    public record Mesh(long id, List<Vertex> vertices) {}

    public record Vertex(float x, float y, float z) {}

    @KafkaEvent(byName = true)
    public record Tape(long id, List<Trade> trades) {}

    public record Trade(long time, long cents, int quantity, int venue) {}

    @KafkaEvent(byName = true)
    public record Samples(long id, List<Long> times, List<Double> values, List<Integer> counts) {}
}
