package dev.wirecord.jmh.value;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerializer;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serializer;

/** The formats of business events. For {@link OrderPlaced}, Protobuf and Avro have numbers in place of its ids, times and decimals. */
@SuppressWarnings("EnumOrdinal") // Their schemas list the constants in the same order.
public final class EventFormats {

    private static final AvroPlacedStatus[] STATUSES = AvroPlacedStatus.values();
    private static final AvroCurrency[] CURRENCIES = AvroCurrency.values();
    private static final AvroTax[] TAXES = AvroTax.values();

    private EventFormats() {}

    /** Returns Wirecord's serde. */
    public static Format<?> serde() {
        return serde(values(), OrderPlacedCodec.INSTANCE);
    }

    /** Returns the serde of a codec. */
    public static <T> Format<T> serde(Supplier<T> values, MessageCodec<T> codec) {
        return new Format<>(
                values,
                codec.recordType(),
                WirecordSerializer.of(codec),
                WirecordDeserializer.of(codec),
                Function.identity());
    }

    /** Returns the serde for a record that is built first, as the Protobuf and Avro sides build their objects. */
    public static Format<?> rebuilt() {
        Serializer<OrderPlaced> serializer = WirecordSerializer.of(OrderPlacedCodec.INSTANCE);
        return new Format<>(
                values(),
                OrderPlaced.class,
                (topic, value) -> serializer.serialize(topic, rebuild(value)),
                WirecordDeserializer.of(OrderPlacedCodec.INSTANCE),
                Function.identity());
    }

    public static Format<?> protobuf() {
        return ProtobufFormats.of(values(), OrderPlaced.class, EventFormats::toProtobuf, Proto.OrderPlaced.parser());
    }

    public static Format<?> avro() {
        return AvroFormats.of(values(), OrderPlaced.class, AvroOrderPlaced.class, EventFormats::toAvro);
    }

    public static Format<?> fory() {
        return ForyFormats.COMPATIBLE.of(values(), OrderPlaced.class);
    }

    private static Supplier<OrderPlaced> values() {
        return new Events()::orderPlaced;
    }

    private static OrderPlaced rebuild(OrderPlaced order) {
        List<OrderPlaced.Item> items = new ArrayList<>(order.items().size());
        for (OrderPlaced.Item item : order.items()) {
            items.add(new OrderPlaced.Item(item.sku(), item.title(), item.quantity(), item.price(), item.tax()));
        }
        OrderPlaced.Address address = order.shipTo();
        return new OrderPlaced(
                order.eventId(),
                order.orderId(),
                order.occurredAt(),
                order.status(),
                order.currency(),
                order.total(),
                order.customerId(),
                order.points(),
                new OrderPlaced.Address(address.street(), address.city(), address.zip()),
                items,
                new HashMap<>(order.attributes()),
                order.note(),
                order.risk(),
                order.coupon());
    }

    private static Proto.OrderPlaced toProtobuf(OrderPlaced order) {
        OffsetDateTime at = order.occurredAt();
        Proto.OrderPlaced.Builder builder = Proto.OrderPlaced.newBuilder()
                .setIdHigh(order.eventId().getMostSignificantBits())
                .setIdLow(order.eventId().getLeastSignificantBits())
                .setOrderId(order.orderId())
                .setSeconds(at.toEpochSecond())
                .setNanos(at.getNano())
                .setOffsetSeconds(at.getOffset().getTotalSeconds())
                .setStatusValue(order.status().ordinal())
                .setCurrencyValue(order.currency().ordinal())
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
                    .setScale(item.price().scale())
                    .setTaxValue(item.tax().ordinal()));
        }
        if (order.customerId() != null) {
            builder.setCustomerId(order.customerId());
        }
        if (order.points() != null) {
            builder.setPoints(order.points());
        }
        if (order.risk() != null) {
            builder.setRisk(order.risk());
        }
        if (order.coupon() != null) {
            builder.setCoupon(order.coupon());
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
                    item.price().scale(),
                    TAXES[item.tax().ordinal()]));
        }
        OrderPlaced.Address address = order.shipTo();
        OffsetDateTime at = order.occurredAt();
        return new AvroOrderPlaced(
                order.eventId().getMostSignificantBits(),
                order.eventId().getLeastSignificantBits(),
                order.orderId(),
                at.toEpochSecond(),
                at.getNano(),
                at.getOffset().getTotalSeconds(),
                STATUSES[order.status().ordinal()],
                CURRENCIES[order.currency().ordinal()],
                order.total().unscaledValue().longValueExact(),
                order.total().scale(),
                order.customerId(),
                order.points(),
                new AvroAddress(address.street(), address.city(), address.zip()),
                items,
                new HashMap<>(order.attributes()),
                order.note(),
                order.risk(),
                order.coupon());
    }
}
