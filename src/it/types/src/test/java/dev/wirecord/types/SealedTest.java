package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SealedTest {

    sealed interface Payment {
        @KafkaCode(1)
        record Cash() implements Payment {}

        @KafkaCode(0)
        record Card(Size size) implements Payment {}
    }

    sealed interface OldPayment {
        @KafkaCode(0)
        record Default(short size) implements OldPayment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements OldPayment {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Bill(Payment payment) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record OldBill(OldPayment payment) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Later(
            @KafkaField(versions = "1+") Optional<Payment> first,
            @KafkaField(versions = "1+") List<Payment> more) {}

    @Test
    void caseIsATaggedNullableStruct() {
        assertBytes("01 01 02 01 00 00", new Bill(new Payment.Cash()), 0);
        assertBytes("01 00 04 01 0001 00 00", new Bill(new Payment.Card(Size.SMALL)), 0);
    }

    @Test
    void exactlyOneKnownCaseIsRequired() {
        assertEquals(
                "Bill v0, payment, byte 0: Payment must have exactly one case, but had 0 (2 bytes left)",
                malformed(Bill.class, 0, "00 00").getMessage());
        assertEquals(
                "Payment must have exactly one case, but had 2",
                malformed(Bill.class, 0, "02 01020100 05020100 00").reason());
        assertEquals(
                "unknown Payment code 5",
                malformed(Bill.class, 0, "01 05020100 00").reason());
    }

    @Test
    void fallbackForwardsAnUnknownCase() {
        String cash = encode(new Bill(new Payment.Cash()), 0);
        OldBill old = decode(OldBill.class, 0, cash);
        assertInstanceOf(OldPayment.Other.class, old.payment());
        assertEquals(cash, encode(old, 0));
        assertEquals(
                Optional.of("payment"),
                invalid(new OldBill(new OldPayment.Other(TaggedFields.EMPTY)), 0)
                        .fieldPath());
    }

    @Test
    void errorsNameTheCase() {
        assertEquals(
                Optional.of("payment.card.size"),
                malformed(Bill.class, 0, "01 00 04 01 0002 00 00").fieldPath());
        assertEquals(
                Optional.of("payment.card.size"),
                invalid(new Bill(new Payment.Card(null)), 0).fieldPath());
    }

    @Test
    void canBeAddedInALaterVersion() {
        assertBytes("", new Later(Optional.empty(), List.of()), 0);
        assertBytes(
                "01 0101020100 02 0101020100 00",
                new Later(Optional.of(new Payment.Cash()), List.of(new Payment.Cash())),
                1);
    }
}
