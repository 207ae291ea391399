package org.example.billing;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** The values that the release stored in {@code values}. Collections are deliberately not in wire order. */
public final class Examples {

    private Examples() {}

    /** Returns the values by file name, which ends with the version. */
    public static Map<String, Object> byFileName() {
        return Map.of(
                "key-v0", key(),
                "minimal-v0", minimal(),
                "minimal-v2", minimal(),
                "invoice-v0", invoice(0),
                "invoice-v1", invoice(1),
                "invoice-v2", invoice(2));
    }

    static InvoiceKey key() {
        return new InvoiceKey(
                new Sku("tea"),
                LocalDate.of(1969, 12, 31),
                OptionalInt.of(0),
                setOf(7L, -1L, 3L),
                mapOf("\u00e9", Status.OPEN, "z", Status.CANCELLED));
    }

    /** Returns an invoice in which only the fields without a valid default are set. */
    static Invoice minimal() {
        return new InvoiceBuilder()
                .currency(Currency.USD)
                .payment(new Payment.Cash())
                .build();
    }

    /** Returns an invoice in which no field of the version has its default. */
    static Invoice invoice(int version) {
        Invoice.Line shipping = new Invoice_LineBuilder()
                .sku(new Sku("parcel"))
                .quantity(1)
                .price(new BigDecimal("0.00"))
                .build();
        return new Invoice(
                new UUID(1, 2),
                Status.PAID,
                Currency.EUR,
                KafkaError.REQUEST_TIMED_OUT,
                Instant.parse("2030-01-31T12:00:00.123Z"),
                Duration.ofDays(14),
                LocalDate.of(2030, 2, 14),
                0.19f,
                new BigDecimal("39.98"),
                List.of(new Invoice.Line(new Sku("tea"), 2, new BigDecimal("19.99"))),
                Optional.of("gift"),
                Optional.of(shipping),
                Optional.of(Instant.ofEpochMilli(-1)),
                OptionalLong.of(Long.MAX_VALUE),
                OptionalDouble.of(0.25),
                OptionalInt.of(0),
                Optional.of(Status.OVERDUE),
                setOf("web", "new"),
                setOf(Status.OVERDUE, Status.CANCELLED, Status.OPEN),
                mapOf(new Sku("tea"), new BigDecimal("-1.50"), new Sku("cup"), new BigDecimal("2E+3")),
                mapOf(Currency.EUR, Optional.of("main"), Currency.USD, Optional.empty()),
                new Payment.Card("visa", Currency.EUR),
                List.of(URI.create("urn:invoice:17")),
                version >= 1 ? Optional.of(new Payment.Transfer("main", LocalDate.of(2030, 3, 1))) : Optional.empty(),
                version >= 1 ? Currency.EUR : Currency.USD,
                version >= 2 ? Duration.ofNanos(1_234_567) : Duration.ZERO,
                Instant.parse("2030-02-01T00:00:00Z"),
                version >= 2 ? Status.CANCELLED : Status.OVERDUE,
                TaggedFields.EMPTY);
    }

    @SafeVarargs
    private static <T> Set<T> setOf(T... elements) {
        Set<T> set = new LinkedHashSet<>();
        for (T element : elements) {
            set.add(element);
        }
        return Collections.unmodifiableSet(set);
    }

    private static <K, V> Map<K, V> mapOf(K firstKey, V firstValue, K secondKey, V secondValue) {
        Map<K, V> map = new LinkedHashMap<>();
        map.put(firstKey, firstValue);
        map.put(secondKey, secondValue);
        return Collections.unmodifiableMap(map);
    }
}
