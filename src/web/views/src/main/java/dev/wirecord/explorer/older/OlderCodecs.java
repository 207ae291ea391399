package dev.wirecord.explorer.older;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explorer.schemas.codec.SchemaCodec;
import dev.wirecord.json.internal.FileText;
import dev.wirecord.json.internal.SchemaText;
import dev.wirecord.net.internal.release.ReleasedApi;
import dev.wirecord.net.internal.release.Releases;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Codecs for the Kafka 3.9 requests and responses that have versions which were later removed. */
final class OlderCodecs implements CodecProvider {

    private final List<SchemaCodec> codecs = Releases.apis(OlderKafka.RELEASE).stream()
            .filter(OlderCodecs::hasLostVersions)
            .map(ReleasedApi::name)
            .flatMap(api -> Stream.of(api + "Request", api + "Response"))
            .map(OlderCodecs::codec)
            .toList();

    private static boolean hasLostVersions(ReleasedApi api) {
        return Releases.api(api.name(), Releases.BASELINE)
                .filter(today -> today.versions().contains(api.versions()))
                .isEmpty();
    }

    private static SchemaCodec codec(String message) {
        String file = "common/message/" + message + ".json";
        try (InputStream in = Objects.requireNonNull(OlderCodecs.class.getResourceAsStream(file), file)) {
            MessageSchema schema = SchemaText.parseAsCatalog(FileText.decode(in.readAllBytes()));
            CodecEntry entry = new CodecEntry(
                    schema.type(), schema.apiKey(), schema.name(), schema.name(), schema.versions(), schema.flexible());
            return new SchemaCodec(entry, () -> schema);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<CodecEntry> entries() {
        return codecs.stream()
                .map(codec -> new CodecEntry(
                        codec.type(), codec.apiKey(), codec.name(), codec.name(), codec.versions(), codec.flexible()))
                .toList();
    }

    @Override
    public MessageCodec<?> codec(int index) {
        return codecs.get(index);
    }
}
