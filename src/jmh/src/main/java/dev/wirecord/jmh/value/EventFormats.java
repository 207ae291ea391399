package dev.wirecord.jmh.value;

import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerializer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serializer;

/** The formats of {@link OrderPlaced}. Protobuf and Avro have numbers in place of its ids, times and decimals. */
@SuppressWarnings("EnumOrdinal") // Their schemas list the constants in the same order.
public final class EventFormats {

    private static final AvroPlacedStatus[] STATUSES = AvroPlacedStatus.values();

    private EventFormats() {}

    /** Returns Wirecord's serde. */
    public static Format<?> serde() {
        return wirecord(UnaryOperator.identity());
    }

    /** Returns the serde for a record that is built first, as the Protobuf and Avro sides build their objects. */
    public static Format<?> rebuilt() {
        return wirecord(EventFormats::rebuild);
    }

    public static Format<?> protobuf() {
        return ProtobufFormats.of(values(), OrderPlaced.class, EventFormats::toProtobuf, Proto.OrderPlaced.parser());
    }

    public static Format<?> avro() {
        return AvroFormats.of(values(), OrderPlaced.class, AvroOrderPlaced.class, EventFormats::toAvro);
    }

    private static Supplier<OrderPlaced> values() {
        return new Values(Shape.ORDER)::orderPlaced;
    }

    private static Format<?> wirecord(UnaryOperator<OrderPlaced> build) {
        Serializer<OrderPlaced> serializer = WirecordSerializer.of(OrderPlacedCodec.INSTANCE);
        return new Format<>(
                values(),
                OrderPlaced.class,
                (topic, value) -> serializer.serialize(topic, build.apply(value)),
                WirecordDeserializer.of(OrderPlacedCodec.INSTANCE),
                Function.identity());
    }

    private static OrderPlaced rebuild(OrderPlaced order) {
        List<OrderPlaced.Item> items = new ArrayList<>(order.items().size());
        for (OrderPlaced.Item item : order.items()) {
            items.add(new OrderPlaced.Item(item.sku(), item.title(), item.quantity(), item.price()));
        }
        OrderPlaced.Address address = order.shipTo();
        return new OrderPlaced(
                order.eventId(),
                order.orderId(),
                order.occurredAt(),
                order.status(),
                order.total(),
                order.customerId(),
                new OrderPlaced.Address(address.street(), address.city(), address.zip()),
                items,
                new HashMap<>(order.attributes()),
                order.note());
    }

    private static Proto.OrderPlaced toProtobuf(OrderPlaced order) {
        Instant at = order.occurredAt();
        Proto.OrderPlaced.Builder builder = Proto.OrderPlaced.newBuilder()
                .setIdHigh(order.eventId().getMostSignificantBits())
                .setIdLow(order.eventId().getLeastSignificantBits())
                .setOrderId(order.orderId())
                .setSeconds(at.getEpochSecond())
                .setNanos(at.getNano())
                .setStatusValue(order.status().ordinal())
                .setTotal(order.total().unscaledValue().longValueExact())
                .setScale(order.total().scale())
                .setShipTo(Proto.OrderPlaced.Address.newBuilder()
                        .setStreet(order.shipTo().street())
                        .setCity(order.shipTo().city())
                        .setZip(order.shipTo().zip()))
                .putAllAttributes(order.attributes());
        for (OrderPlaced.Item item : order.items()) {
            builder.addItems(Proto.OrderPlaced.Item.newBuilder()
                    .setSku(item.sku())
                    .setTitle(item.title())
                    .setQuantity(item.quantity())
                    .setPrice(item.price().unscaledValue().longValueExact())
                    .setScale(item.price().scale()));
        }
        if (order.customerId() != null) {
            builder.setCustomerId(order.customerId());
        }
        if (order.note() != null) {
            builder.setNote(order.note());
        }
        return builder.build();
    }

    @SuppressWarnings("NullAway") // Avro does not annotate its nullable fields.
    private static AvroOrderPlaced toAvro(OrderPlaced order) {
        List<AvroItem> items = new ArrayList<>(order.items().size());
        for (OrderPlaced.Item item : order.items()) {
            items.add(new AvroItem(
                    item.sku(),
                    item.title(),
                    item.quantity(),
                    item.price().unscaledValue().longValueExact(),
                    item.price().scale()));
        }
        OrderPlaced.Address address = order.shipTo();
        Instant at = order.occurredAt();
        return new AvroOrderPlaced(
                order.eventId().getMostSignificantBits(),
                order.eventId().getLeastSignificantBits(),
                order.orderId(),
                at.getEpochSecond(),
                at.getNano(),
                STATUSES[order.status().ordinal()],
                order.total().unscaledValue().longValueExact(),
                order.total().scale(),
                order.customerId(),
                new AvroAddress(address.street(), address.city(), address.zip()),
                items,
                new HashMap<>(order.attributes()),
                order.note());
    }
}
