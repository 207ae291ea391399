package dev.wirecord.samples.orders;

import dev.wirecord.codec.CodecRegistry;
import java.util.HexFormat;

/** Encodes a request, then decodes it by API key and version, as a server would. */
public final class OrderSample {

    private OrderSample() {}

    /** Prints the encoded body and the decoded record. */
    public static void main(String[] args) {
        // tag::readme[]
        CodecRegistry registry = CodecRegistry.load();
        var order = new PlaceOrderRequest("tea", 2, "gift", 30_000);
        byte[] bytes = registry.codec(PlaceOrderRequest.class).at(1).encode(order);
        System.out.println(HexFormat.of().formatHex(bytes));
        System.out.println(registry.request(1002, 1).decode(bytes)); // API key, version
        // end::readme[]
    }
}
