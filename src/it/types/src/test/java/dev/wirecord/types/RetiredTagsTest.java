package dev.wirecord.types;

import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetiredTagsTest {

    record Coupon(String code) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Before(
            @KafkaField(tag = 0) int discount,
            @KafkaField(tag = 1) int tip,
            @KafkaField(tag = 2) Map<Sku, Coupon> coupons) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record After(@KafkaField(tag = 1) int tip) {
        @KafkaRetired
        record Retired(
                @KafkaField(tag = 0) int discount,
                @KafkaField(tag = 2) Map<Sku, Coupon> coupons) {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Forwarded(TaggedFields unknown) {
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) int discount) {}
    }

    @Test
    void storedDataStillReads() {
        assertEquals(
                new After(2),
                decode(After.class, 0, encode(new Before(50, 2, Map.of(new Sku("a"), new Coupon("b"))), 0)));
        assertEquals(new Before(0, 2, Map.of()), decode(Before.class, 0, encode(new After(2), 0)));
    }

    @Test
    void schemaKeepsTagAndType() {
        for (FieldSchema before : codec(Before.class).schema().fields()) {
            FieldSchema after =
                    codec(After.class).schema().body().field(before.name()).orElseThrow();
            assertEquals(before.tag(), after.tag());
            assertEquals(before.type(), after.type());
        }
    }

    @Test
    void retiredTagIsNeitherKeptNorWrittenAsAnUnknownOne() {
        assertEquals("01010400000002", encode(decode(Forwarded.class, 0, "02 000400000032 010400000002"), 0));
        assertEquals(
                Optional.of("taggedFields"),
                invalid(new Forwarded(TaggedFields.of(TaggedField.of(0, new byte[1]))), 0)
                        .fieldPath());
    }
}
