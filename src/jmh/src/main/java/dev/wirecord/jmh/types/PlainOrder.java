package dev.wirecord.jmh.types;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.jmh.types.Order.Status;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The bytes of {@link Order} with plain types. The conversion sorts as the codec does, but checks no limits or duplicates. */
@SuppressWarnings("ArrayRecordComponent") // the fastest plain types; these records are never compared
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record PlainOrder(
        UUID id,
        byte status,
        long placedAt,
        long timeout,
        int due,
        double weight,
        Decimal total,
        @KafkaField(nullable = "0+") @Nullable String note,
        @KafkaField(nullable = "0+") @Nullable Priority priority,
        Payment payment,
        @KafkaField(type = WireType.INT8) byte[] history,
        List<String> labels,
        List<Entry> lines) {

    record Decimal(int scale, byte[] unscaled) {}

    record Priority(int value) {}

    record Payment(
            @KafkaField(tag = 0, nullable = "0+", defaultValue = "null")
            Order.@Nullable Card card,

            @KafkaField(tag = 1, nullable = "0+", defaultValue = "null")
            Order.@Nullable Cash cash) {}

    record Line(int quantity, byte status) {}

    record Entry(UUID key, Line value) {}

    /** Converts an order for encoding. */
    public static PlainOrder of(Order order) {
        byte[] history = new byte[order.history().size()];
        for (int i = 0; i < history.length; i++) {
            history[i] = toCode(order.history().get(i));
        }
        List<String> labels = new ArrayList<>(order.labels());
        Collections.sort(labels);
        List<Entry> lines = new ArrayList<>(order.lines().size());
        for (Map.Entry<Order.Id, Order.Line> line : order.lines().entrySet()) {
            lines.add(new Entry(
                    line.getKey().value(),
                    new Line(line.getValue().quantity(), toCode(line.getValue().status()))));
        }
        lines.sort(PlainOrder::compare);
        return new PlainOrder(
                order.id().value(),
                toCode(order.status()),
                order.placedAt().toEpochMilli(),
                order.timeout().toMillis(),
                (int) order.due().toEpochDay(),
                order.weight(),
                new Decimal(order.total().scale(), order.total().unscaledValue().toByteArray()),
                order.note().orElse(null),
                order.priority().isPresent() ? new Priority(order.priority().getAsInt()) : null,
                order.payment() instanceof Order.Card card
                        ? new Payment(card, null)
                        : new Payment(null, (Order.Cash) order.payment()),
                history,
                labels,
                lines);
    }

    /** Converts a decoded order. */
    public Order toOrder() {
        List<Status> statuses = new ArrayList<>(history.length);
        for (byte code : history) {
            statuses.add(toStatus(code));
        }
        Map<Order.Id, Order.Line> byId = new LinkedHashMap<>(lines.size() * 4 / 3 + 1);
        for (Entry line : lines) {
            byId.put(
                    new Order.Id(line.key()),
                    new Order.Line(
                            line.value().quantity(), toStatus(line.value().status())));
        }
        return new Order(
                new Order.Id(id),
                toStatus(status),
                Instant.ofEpochMilli(placedAt),
                Duration.ofMillis(timeout),
                LocalDate.ofEpochDay(due),
                (float) weight,
                new BigDecimal(new BigInteger(total.unscaled()), total.scale()),
                Optional.ofNullable(note),
                priority == null ? OptionalInt.empty() : OptionalInt.of(priority.value()),
                payment.card() != null ? payment.card() : Objects.requireNonNull(payment.cash()),
                Collections.unmodifiableList(statuses),
                Collections.unmodifiableSet(new LinkedHashSet<>(labels)),
                Collections.unmodifiableMap(byId));
    }

    private static int compare(Entry left, Entry right) {
        int order = Long.compareUnsigned(
                left.key().getMostSignificantBits(), right.key().getMostSignificantBits());
        return order != 0
                ? order
                : Long.compareUnsigned(
                        left.key().getLeastSignificantBits(), right.key().getLeastSignificantBits());
    }

    private static byte toCode(Status status) {
        return switch (status) {
            case NEW -> 0;
            case PAID -> 1;
            case SENT -> 2;
        };
    }

    private static Status toStatus(byte code) {
        return switch (code) {
            case 0 -> Status.NEW;
            case 1 -> Status.PAID;
            case 2 -> Status.SENT;
            default -> throw new IllegalArgumentException("unknown status " + code);
        };
    }
}
