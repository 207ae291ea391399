package dev.wirecord.samples.txn;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Finds the codecs of AddOffsetsToTxn by API key and version, and prints its smallest request and response. */
public final class TxnSample {

    private static final int API_KEY = 25;
    private static final int VERSION = 4;

    private TxnSample() {}

    /** Runs the sample; it takes no arguments. */
    public static void main(String[] args) {
        CodecRegistry registry = CodecRegistry.load();
        // Both of these look up the codecs in the registry.
        Frames frames = new Frames(registry);
        Explainer explainer = new Explainer(registry);

        var request = new AddOffsetsToTxnRequest("", 0, (short) 0, "");
        byte[] sent = frames.encodeRequest(new RequestHeader(API_KEY, VERSION, 0, ""), request);
        print(registry.request(API_KEY, VERSION), sent, explainer.request(ByteBuffer.wrap(sent)));

        var response = new AddOffsetsToTxnResponse(0, (short) 0);
        byte[] reply = frames.encodeResponse(API_KEY, VERSION, new ResponseHeader(0), response);
        print(registry.response(API_KEY, VERSION), reply, explainer.response(ByteBuffer.wrap(reply), API_KEY, VERSION));
    }

    private static void print(VersionedCodec<?> codec, byte[] frame, MessageTree tree) {
        System.out.println(
                codec + ", " + frame.length + " bytes: " + HexFormat.of().formatHex(frame));
        System.out.println(TextRenderer.render(tree));
    }
}
