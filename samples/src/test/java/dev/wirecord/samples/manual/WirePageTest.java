package dev.wirecord.samples.manual;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.support.Page;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Checks what wire.md states about defaults and errors. */
class WirePageTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Reading(
            @KafkaField(tag = 0, defaultValue = "NaN") double value,
            @KafkaField(tag = 1) double offset) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            byte quantity,
            @KafkaField(versions = "1+", nullable = "1+") String note,

            @KafkaField(versions = "1+", nullable = "1+", defaultValue = "null")
            String coupon) {
        Order {
            if (quantity < 0) {
                throw new IllegalArgumentException("quantity must not be negative");
            }
        }
    }

    // tag::parcel[]
    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Parcel(byte weight, @KafkaField(versions = "1+") String note) {}
    // end::parcel[]

    private final VersionedCodec<Order> orders = WirePageTest_OrderCodec.INSTANCE.at(0);

    @Test
    void olderVersionAcceptsOnlyTheDefault() {
        MessageCodec<Parcel> codec = WirePageTest_ParcelCodec.INSTANCE;

        // tag::versions[]
        assertArrayEquals(new byte[] {5, 0, 1, 'x'}, codec.at(1).encode(new Parcel((byte) 5, "x")));
        assertArrayEquals(new byte[] {5}, codec.at(0).encode(new Parcel((byte) 5, "")));
        assertThrows(UnsupportedVersionException.class, () -> codec.at(0).encode(new Parcel((byte) 5, "x")));
        // end::versions[]
        Page.read("reference/wire.md").assertShowsExamplesOf(WirePageTest.class);
    }

    @Test
    void taggedNanIsWrittenAndNegativeZeroIsOmitted() {
        VersionedCodec<Reading> codec = WirePageTest_ReadingCodec.INSTANCE.at(0);
        byte[] bytes = codec.encode(new Reading(Double.NaN, -0.0));

        assertEquals("01" + "0008" + "7ff8000000000000", HexFormat.of().formatHex(bytes));
        assertEquals(new Reading(Double.NaN, 0.0), codec.decode(bytes));
    }

    @Test
    void olderVersionAcceptsNullOnlyIfItIsTheDefault() {
        assertArrayEquals(new byte[] {1}, orders.encode(new Order((byte) 1, "", null)));
        String error = assertThrows(
                        UnsupportedVersionException.class, () -> orders.encode(new Order((byte) 1, null, null)))
                .getMessage();
        assertTrue(error.contains("note must be its default, \"\""), error);
    }

    @Test
    void constructorExceptionNamesTheMessageAndVersion() {
        Exception error = assertThrows(IllegalArgumentException.class, () -> orders.decode(new byte[] {-1}));
        String context = error.getSuppressed()[0].getMessage();

        assertEquals("while decoding Order v0", context);
    }
}
