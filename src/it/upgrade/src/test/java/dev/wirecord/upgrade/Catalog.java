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
import dev.wirecord.support.Repository;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The messages and fields of one catalog artifact. */
final class Catalog {

    /** The catalog on the class path. */
    static final Catalog NEWEST = new Catalog(new KafkaCodecs());

    /** The catalog of Kafka 4.4, which the libraries are compiled against. */
    static final Catalog BASELINE = load(Repository.path("catalog"));

    static final List<Catalog> ALL = Stream.of(Stream.of(BASELINE), laterModules(), Stream.of(NEWEST))
            .flatMap(catalogs -> catalogs)
            .distinct()
            .toList();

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
                Class<?> record = codec.recordType();
                collect(codec.schema(), codec.schema().body(), record, codec.versions(), record.getName());
            }
        }
    }

    private static Stream<Catalog> laterModules() {
        try (Stream<Path> modules = Files.list(Repository.path("src/lib"))) {
            return modules
                    .filter(module -> module.getFileName().toString().startsWith("catalog-"))
                    .filter(module -> Files.exists(module.resolve("pom.xml")))
                    .map(Catalog::load)
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Catalog load(Path module) {
        try {
            if (location().startsWith(module.toRealPath())) {
                return NEWEST;
            }
            ClassLoader loader =
                    new IsolatingClassLoader("dev.wirecord.kafka", List.of(module.resolve("target/classes")));
            return new Catalog(loader.loadClass(KafkaCodecs.class.getName())
                    .asSubclass(CodecProvider.class)
                    .getConstructor()
                    .newInstance());
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(module + " must be compiled before src/it/upgrade is tested", e);
        }
    }

    /** Returns the jar or directory of the catalog on the class path. */
    static Path location() throws IOException {
        URL url = KafkaCodecs.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(url.toString())).toRealPath();
    }

    private void collect(MessageSchema message, StructSchema struct, Class<?> record, Versions outer, String path) {
        Iterator<RecordComponent> components = Stream.of(record.getRecordComponents())
                .filter(component -> component.getType() != TaggedFields.class)
                .iterator();
        for (FieldSchema field : struct.fields()) {
            RecordComponent component = components.next();
            Versions versions = outer.intersect(field.versions());
            if (versions.isNone()) {
                continue;
            }
            String componentPath = path + "." + component.getName();
            fields.add(new CatalogField(message, struct, field, versions, componentPath));
            if (field.struct() != null) {
                Class<?> nested = component.getGenericType() instanceof ParameterizedType list
                        ? (Class<?>) list.getActualTypeArguments()[0]
                        : component.getType();
                collect(message, field.struct(), nested, versions, componentPath);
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

    /** Returns the fields of all catalogs. */
    static Stream<CatalogField> allFields() {
        return ALL.stream().flatMap(catalog -> catalog.fields.stream());
    }

    /** Returns the API name from the Java name of a request, which stays when Kafka renames the API. */
    static String apiName(MessageCodec<?> request) {
        return request.recordType().getSimpleName().replaceFirst("Request$", "");
    }

    static int[] each(Versions versions) {
        return IntStream.rangeClosed(versions.lowest(), versions.highest()).toArray();
    }
}
