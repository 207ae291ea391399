package dev.wirecord.upgrade;

import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The messages and fields of the catalog. */
final class Catalog {

    /** The catalog on the class path. */
    static final Catalog INSTANCE = new Catalog(new KafkaCodecs());

    private final CodecRegistry registry;
    private final List<MessageCodec<?>> codecs = new ArrayList<>();
    private final List<CatalogField> fields = new ArrayList<>();

    private Catalog(CodecProvider provider) {
        registry = CodecRegistry.of(provider);
        for (int index = 0; index < provider.entries().size(); index++) {
            // Retired APIs have no codec.
            if (!provider.entries().get(index).versions().isNone()) {
                MessageCodec<?> codec = provider.codec(index);
                codecs.add(codec);
                collect(codec.schema(), codec.schema().body(), codec.versions());
            }
        }
    }

    /** Returns the jar or directory of the catalog on the class path. */
    static Path location() throws IOException {
        URL url = KafkaCodecs.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(url.toString())).toRealPath();
    }

    private void collect(MessageSchema message, StructSchema struct, Versions outer) {
        for (FieldSchema field : struct.fields()) {
            Versions versions = outer.intersect(field.versions());
            if (!versions.isNone()) {
                fields.add(new CatalogField(message, struct, field, versions));
                if (field.struct() != null) {
                    collect(message, field.struct(), versions);
                }
            }
        }
    }

    CodecRegistry registry() {
        return registry;
    }

    List<MessageCodec<?>> codecs() {
        return codecs;
    }

    List<MessageCodec<?>> requests() {
        return codecs.stream()
                .filter(codec -> codec.type() == MessageType.REQUEST)
                .toList();
    }

    /** Returns the fields of all messages, without those that are in no version. */
    List<CatalogField> fields() {
        return fields;
    }

    /** Returns the fields of requests and responses. */
    List<CatalogField> apiFields() {
        return fields.stream()
                .filter(field -> field.message().type() == MessageType.REQUEST
                        || field.message().type() == MessageType.RESPONSE)
                .toList();
    }

    /** Returns the API name of a request. */
    static String apiName(MessageCodec<?> request) {
        return request.name().replaceFirst("Request$", "");
    }

    static int[] each(Versions versions) {
        return IntStream.rangeClosed(versions.lowest(), versions.highest()).toArray();
    }
}
