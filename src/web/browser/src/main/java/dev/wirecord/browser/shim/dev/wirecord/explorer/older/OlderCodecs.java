package dev.wirecord.browser.shim.dev.wirecord.explorer.older;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explorer.schemas.ReadSchemas;
import java.util.List;
import org.teavm.jso.JSBody;

/** The messages of Kafka 3.9, from the schemas that the page has loaded. */
public final class OlderCodecs implements CodecProvider {

    private final CodecProvider schemas = new ReadSchemas(older());

    public OlderCodecs() {}

    @JSBody(script = "return wirecord.olderSchemas;")
    private static native String older();

    @Override
    public List<CodecEntry> entries() {
        return schemas.entries();
    }

    @Override
    public MessageCodec<?> codec(int index) {
        return schemas.codec(index);
    }
}
