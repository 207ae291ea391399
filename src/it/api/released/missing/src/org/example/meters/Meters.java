package org.example.meters;

import dev.wirecord.serde.WirecordSerde;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Writes an event with the type header, and forwards it through a copy. */
public final class Meters {

    private Meters() {}

    public static void main(String[] args) {
        WirecordSerde<Reading> copies = WirecordSerde.of(Reading.class).withTypeHeader();
        byte[] bytes = write(WirecordSerde.of(MeterRead.class).withTypeHeader(), Examples.READ);
        write(copies, copies.deserializer().deserialize("meters", bytes));

        Reading empty = copies.deserializer().deserialize("meters", new byte[] {0, 1, 0});
        System.out.println("missing: limit " + empty.limit() + ", factor " + empty.factor());
    }

    private static <T> byte[] write(WirecordSerde<T> serde, T value) {
        Headers headers = new RecordHeaders();
        byte[] bytes = serde.serializer().serialize("meters", headers, value);
        for (Header header : headers) {
            System.out.println(header.key() + ": " + new String(header.value(), StandardCharsets.UTF_8));
        }
        System.out.println(HexFormat.of().formatHex(bytes));
        return bytes;
    }
}
