package org.example.orders;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Locale;
import org.example.common.CustomerMoved;
import org.mapstruct.factory.Mappers;

/** Reads an event with Jackson, maps it with MapStruct, and prints the bytes and the decoded copy of each. */
public final class Main {

    private Main() {}

    public static void main(String[] args) throws IOException {
        ObjectMapper jackson = new ObjectMapper();
        OrderPlaced order = jackson.readValue("""
                {"id": "1", "tenant": "t", "notes": ["n"], "address": {"street": "s", "city": "c"}}
                """, OrderPlaced.class);

        OrderPlaced copy = print(OrderPlaced.class, order);
        copy.getNotes().add("added");
        System.out.println(jackson.writeValueAsString(copy));
        print(OrderPaid.class, Mappers.getMapper(OrderMapper.class).paid(order));
        print(CustomerMoved.class, new CustomerMoved().setPermanent(true).setAddress(order.getAddress()));
        print(OrderShipped.class, new OrderShipped(Locale.FRENCH));
    }

    private static <T> T print(Class<T> type, T event) {
        MessageCodec<T> codec = CodecRegistry.load().codec(type);
        byte[] bytes = codec.encodeWithVersion(event, 1);
        T copy = codec.decodeWithVersion(bytes);
        System.out.println(HexFormat.of().formatHex(bytes));
        System.out.println(copy);
        return copy;
    }
}
