package dev.wirecord.explorer.schemafiles;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explorer.schemas.codec.SchemaCodec;
import dev.wirecord.schema.MessageSchema;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Registers a codec provider for schema files. As the context class loader, it makes their messages available to
 * {@link LoadedMessages}.
 */
public final class SchemaClassLoader extends ClassLoader {

    /** Stands in for the package of a record, so that a message named like an API can be selected. */
    public static final String PACKAGE = "schemas.";

    private static final String SERVICE = "META-INF/services/" + CodecProvider.class.getName();

    private final List<MessageSchema> schemas;

    public SchemaClassLoader(List<MessageSchema> schemas, ClassLoader parent) {
        super(parent);
        this.schemas = List.copyOf(schemas);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return name.equals(SERVICE)
                ? Collections.enumeration(List.of(SchemaClassLoader.class.getResource("schema-provider.txt")))
                : Collections.emptyEnumeration();
    }

    /** Provides the messages of the context class loader. {@code ServiceLoader} needs it to be public. */
    public static final class Provider implements CodecProvider {

        private final List<MessageSchema> schemas =
                ((SchemaClassLoader) Thread.currentThread().getContextClassLoader()).schemas;
        private final List<CodecEntry> entries =
                schemas.stream().map(Provider::entry).toList();

        private static CodecEntry entry(MessageSchema schema) {
            return new CodecEntry(
                    schema.type(),
                    schema.apiKey(),
                    schema.name(),
                    PACKAGE + schema.name(),
                    schema.versions(),
                    schema.flexible());
        }

        @Override
        public List<CodecEntry> entries() {
            return entries;
        }

        @Override
        public @Nullable MessageCodec<?> codec(int index) {
            MessageSchema schema = schemas.get(index);
            return schema.versions().isNone() ? null : new SchemaCodec(entries.get(index), () -> schema);
        }
    }
}
