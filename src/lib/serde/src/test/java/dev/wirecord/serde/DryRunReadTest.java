package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.wirecord.annotation.KafkaEvent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.support.serializer.JacksonJsonDeserializer;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;

/** Tests the dry run's comparison with the previous deserializer. */
class DryRunReadTest {

    /** Its JSON is the same for an empty list and for null, and it has no {@code equals}. */
    @KafkaEvent(byName = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @SuppressWarnings("wirecord") // These tests have no lock.
    public static class Basket {
        public @Nullable List<String> labels = new ArrayList<>();
        public Set<Item> items = new HashSet<>();
        public Map<String, Item> gifts = new HashMap<>();
        public Instant at = Instant.EPOCH;
        public byte[] photo = {1};

        @JsonIgnore
        public transient UUID instance = UUID.randomUUID();
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static class Item {
        public @Nullable String unit = "piece";
        public BigDecimal price = new BigDecimal("1.50");

        @Override
        public boolean equals(Object other) {
            return other instanceof Item that && price.compareTo(that.price) == 0;
        }

        @Override
        public int hashCode() {
            return price.intValue();
        }
    }

    @KafkaEvent(byName = true)
    record Click(String page) {}

    private static final String DIFFERS = " differs from what the previous deserializer returns";

    private static Basket basket() {
        Basket basket = new Basket();
        for (int i = 0; i < 5; i++) {
            Item item = new Item();
            item.price = BigDecimal.valueOf(i, 2);
            basket.items.add(item);
        }
        basket.gifts.put("secret", new Item());
        return basket;
    }

    private static List<String> findings(Basket basket, Deserializer<Basket> previous) {
        DryRunSerializer<Basket> dryRun = DryRunSerializer.of(Basket.class, new JacksonJsonSerializer<>())
                .withDeserializer(previous)
                .withSampleInterval(2);
        dryRun.serialize("baskets", basket);
        return dryRun.findings().stream()
                .filter(finding -> !finding.contains("would be stored"))
                .toList();
    }

    private static List<String> findings(Basket basket) {
        return findings(basket, new JacksonJsonDeserializer<>(Basket.class));
    }

    @Test
    void equalFieldsAreNoFinding() {
        assertEquals(List.of(), findings(basket()));
    }

    @Test
    void findsANestedInitializerThatJsonKeeps() {
        Basket inSet = basket();
        inSet.items.iterator().next().unit = null;
        Basket inMap = basket();
        inMap.gifts.values().forEach(gift -> gift.unit = null);

        assertEquals(List.of("Item.unit" + DIFFERS), findings(inSet));
        assertEquals(List.of("Item.unit" + DIFFERS), findings(inMap));
    }

    @Test
    void onlyTheConfigFindsAnInitializerAndItLeavesTheHeadersAlone() {
        Basket basket = new Basket();
        basket.labels = null;
        Map<String, Object> configs = new HashMap<>(Map.of(
                "wirecord.value.class", Basket.class,
                "wirecord.value.dry.run.serializer", JacksonJsonSerializer.class,
                "spring.json.trusted.packages", "dev.wirecord.serde"));
        DryRunSerializer<Object> without = new DryRunSerializer<>();
        without.configure(configs, false);
        configs.put("wirecord.value.dry.run.deserializer", JacksonJsonDeserializer.class.getName());
        DryRunSerializer<Object> with = new DryRunSerializer<>();
        with.configure(configs, false);
        Headers expected = new RecordHeaders();
        Headers headers = new RecordHeaders();

        without.serialize("baskets", expected, basket);
        with.serialize("baskets", headers, basket);

        assertEquals(List.of(), without.findings());
        assertEquals(List.of("Basket.labels" + DIFFERS), with.findings());
        assertEquals(expected, headers);
    }

    @KafkaEvent(byName = true)
    @SuppressWarnings("wirecord") // These tests have no lock.
    public static class Parcel {
        public Optional<Item> content = Optional.empty();
    }

    @Test
    void comparesTheContentOfAnOptional() {
        Item withoutUnit = new Item();
        withoutUnit.unit = null;

        assertEquals(List.of(), parcelFindings(Optional.empty(), Optional.empty()));
        assertEquals(List.of(), parcelFindings(Optional.of(new Item()), Optional.of(new Item())));
        // Item.equals ignores the unit.
        assertEquals(List.of("Item.unit" + DIFFERS), parcelFindings(Optional.of(withoutUnit), Optional.of(new Item())));
        assertEquals(List.of("Parcel.content" + DIFFERS), parcelFindings(Optional.empty(), Optional.of(new Item())));
    }

    private static List<String> parcelFindings(Optional<Item> written, Optional<Item> previouslyRead) {
        Parcel parcel = new Parcel();
        parcel.content = written;
        Parcel previous = new Parcel();
        previous.content = previouslyRead;
        DryRunSerializer<Parcel> dryRun = DryRunSerializer.of(Parcel.class, new JacksonJsonSerializer<>())
                .withDeserializer((topic, bytes) -> previous);
        dryRun.serialize("parcels", parcel);
        return dryRun.findings().stream()
                .filter(finding -> !finding.contains("would be stored"))
                .toList();
    }

    @Test
    void aFieldThatDiffersInEveryReadIsNoFinding() {
        Deserializer<Basket> json = new JacksonJsonDeserializer<>(Basket.class);

        assertEquals(List.of(), findings(basket(), (topic, bytes) -> {
            Basket read = json.deserialize(topic, bytes);
            read.labels = List.of(UUID.randomUUID().toString());
            return read;
        }));
    }

    @Test
    void reportsADeserializerThatFailsWithoutItsMessage() {
        assertEquals(
                List.of("Basket cannot be read by the previous deserializer: IllegalArgumentException"),
                findings(basket(), (topic, bytes) -> {
                    throw new IllegalArgumentException("secret");
                }));
        assertEquals(
                List.of("Basket was not compared, because the previous deserializer returns null"),
                findings(basket(), (topic, bytes) -> null));
    }

    @Test
    void logsEachClassWhenItIsFirstChecked() {
        DryRunSerializer<Object> dryRun = new DryRunSerializer<>();
        dryRun.configure(
                Map.of(
                        "wirecord.value.topics",
                        "baskets:" + Basket.class.getName() + ", clicks:" + Click.class.getName(),
                        "wirecord.value.dry.run.serializer",
                        JacksonJsonSerializer.class),
                false);

        try (CapturedLog log = new CapturedLog(DryRunSerializer.class)) {
            dryRun.serialize("clicks", new Click("home"));
            dryRun.serialize("clicks", new Click("cart"));
            dryRun.serialize("baskets", new Basket());

            assertEquals(
                    List.of(
                            "INFO Dry run: values checked: 1, findings: 0, classes: [Click]",
                            "INFO Dry run: values checked: 3, findings: 0, classes: [Basket, Click]"),
                    log.lines());
        }
    }
}
