package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explain.TextRenderer;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Builders, indexes, version negotiation and the schema-driven tools work with generated codecs for Java types. */
class RuntimeFeaturesTest {

    sealed interface Delivery {}

    @KafkaCode(0)
    record Parcel(Size size) implements Delivery {}

    record Item(
            @KafkaField(mapKey = true) Sku sku,
            @KafkaField(mapKey = true) Size size,
            BigDecimal price) {}

    record Slot(
            @KafkaField(mapKey = true) Status status,
            @KafkaField(mapKey = true) Instant start) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1700, versions = "0-2", flexible = "0+")
    record ShipRequest(
            List<Item> items,
            List<Slot> slots,
            @KafkaField(versions = "0", ignorable = true) Status status,
            @KafkaField(versions = "0-1", ignorable = true) Optional<Sku> gift,

            @KafkaField(versions = "0-1", defaultValue = "PT30S")
            Duration timeout)
            implements KafkaRequest<ShipResponse> {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1700, versions = "0-2", flexible = "0+")
    record ShipResponse(KafkaError error, Size size, Delivery delivery, BigDecimal cost, Optional<Instant> arrival) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Report(
            List<Status> list,
            Map<Size, Integer> keys,
            Optional<Status> optional,
            @KafkaField(absent = "-1") Optional<Size> sentinel) {}

    private static RuntimeFeaturesTest_ShipRequestBuilder request() {
        return new RuntimeFeaturesTest_ShipRequestBuilder();
    }

    private static ShipResponse response(KafkaError error) {
        return new ShipResponse(error, Size.SMALL, new Parcel(Size.SMALL), BigDecimal.ZERO, Optional.empty());
    }

    @Test
    void buildersStartAtJavaDefaultsAndCopy() {
        assertEquals(
                new ShipRequest(List.of(), List.of(), Status.NEW, Optional.empty(), Duration.ofSeconds(30)),
                request().build());
        assertEquals(
                response(KafkaError.NONE),
                RuntimeFeaturesTest_ShipResponseBuilder.from(response(KafkaError.INVALID_REQUEST))
                        .error(KafkaError.NONE)
                        .build());
    }

    @Test
    void indexesTakeJavaKeys() {
        Item item = new Item(new Sku("a"), Size.LARGE, BigDecimal.TEN);
        var items = RuntimeFeaturesTest_ItemIndex.of(List.of(item));
        assertEquals(Optional.of(item), items.find(new Sku("a"), Size.LARGE));
        assertEquals(Optional.empty(), items.find(new Sku("a"), Size.SMALL));

        List<Slot> slots = IntStream.range(0, 100)
                .mapToObj(i -> new Slot(Status.PAID, Instant.ofEpochMilli(i)))
                .toList();
        assertEquals(
                Optional.of(slots.get(7)),
                RuntimeFeaturesTest_SlotIndex.of(slots).find(Status.PAID, Instant.ofEpochMilli(7)));
    }

    @Test
    void negotiationPrefersAVersionThatKeepsEveryValue() {
        NegotiatedVersions versions = Codecs.REGISTRY.negotiate(List.of(new ApiVersionRange(1700, 0, 2)));
        assertEquals(2, versions.bestFor(request().build()));
        assertEquals(1, versions.bestFor(request().timeout(Duration.ZERO).build()));
        assertEquals(
                1, versions.bestFor(request().gift(Optional.of(new Sku("a"))).build()));
        assertEquals(0, versions.bestFor(request().status(Status.PAID).build()));

        NegotiatedVersions latest = Codecs.REGISTRY.negotiate(List.of(new ApiVersionRange(1700, 2, 2)));
        assertEquals(2, latest.bestFor(request().status(Status.PAID).build()));
    }

    @Test
    void explainerShowsEnumNames() {
        MessageCodec<Report> codec = Codecs.codec(Report.class);
        byte[] bytes = codec.at(0)
                .encode(new Report(
                        List.of(Status.PAID), Map.of(Size.LARGE, 7), Optional.of(Status.NEW), Optional.of(Size.SMALL)));
        String text = TextRenderer.render(new Explainer(Codecs.REGISTRY).body(codec.schema(), 0, bytes));
        assertTrue(text.matches("(?s).*PAID.*LARGE.*NEW.*SMALL.*"), text);
    }

    @Test
    void theSmallestMessageDecodes() {
        MessageCodec<ShipResponse> codec = Codecs.codec(ShipResponse.class);
        // The smallest message shows every field, so a nullable struct is present.
        assertEquals(
                RuntimeFeaturesTest_ShipResponseBuilder.from(response(KafkaError.NONE))
                        .arrival(Optional.of(Instant.EPOCH))
                        .build(),
                codec.at(0).decode(SmallestMessage.body(codec.schema(), 0)));
    }

    @Test
    void errorResponsesFillAKafkaError() {
        assertEquals(
                Optional.of(response(KafkaError.INVALID_REQUEST)),
                new ErrorResponses(Codecs.REGISTRY).create(request().build(), 2, KafkaError.INVALID_REQUEST));
    }
}
