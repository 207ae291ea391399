package org.example.parcels;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.HeartbeatRequest;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;

/** Prints a custom request and a Kafka request, whose codecs come from different jars. */
public final class Main {

    private Main() {}

    public static void main(String[] args) {
        // On a thread of the common pool, whose context class loader is seldom the program's.
        System.out.println(CompletableFuture.supplyAsync(Main::requests).join());
    }

    private static String requests() {
        Frames frames = new Frames(CodecRegistry.load());
        byte[] own = frames.encodeRequest(new RequestHeader(1000, 0, 1, "me"), new FindParcelRequest("P1"));
        byte[] kafkas = frames.encodeRequest(
                new RequestHeader(12, 4, 1, "me"),
                HeartbeatRequest.builder().groupId("orders").generationId(5).build());
        return HexFormat.of().formatHex(own) + "\n" + HexFormat.of().formatHex(kafkas);
    }
}
