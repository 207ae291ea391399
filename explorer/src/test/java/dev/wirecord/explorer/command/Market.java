package dev.wirecord.explorer.command;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A project with all Java types, which the real processor compiles once, outside the test class path. */
public final class Market {

    private static final CompiledProject PROJECT = compile();

    /** The argument for {@code --class-path}. */
    public static final String CLASSES = PROJECT.classes().toString();

    /** The argument for {@code --schemas}. */
    public static final String SCHEMAS = PROJECT.schemas().toString();

    private static final ClassLoader LOADER = loader();

    /** The project's messages, and Kafka's. */
    public static final CodecRegistry REGISTRY = CodecRegistry.load(LOADER);

    private Market() {}

    private static CompiledProject compile() {
        try (InputStream text = Market.class.getResourceAsStream("Market.java.txt")) {
            Path directory = Files.createTempDirectory(
                    Files.createDirectories(Path.of("target").toAbsolutePath()), "market");
            return CompiledProject.compile(
                    directory, "Market", new String(text.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ClassLoader loader() {
        try {
            return new URLClassLoader(new URL[] {Path.of(CLASSES).toUri().toURL()}, Market.class.getClassLoader());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a constant of the class {@code market.Market}. */
    static Object value(String constant) {
        try {
            return LOADER.loadClass("market.Market").getField(constant).get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(constant, e);
        }
    }

    /** Makes a server respond to every Quote request with a price of 19.99. */
    @SuppressWarnings("unchecked") // the records are not on the test class path
    static void serveQuotes(KafkaServer server) {
        server.on((Class<KafkaRequest<Object>>) value("QUOTE").getClass()).answer(request -> value("PRICE"));
    }

    /** Encodes a constant as the serde does with the version range 0+. */
    public static byte[] stored(String constant) {
        Object value = value(constant);
        return stored(REGISTRY.codec(value.getClass()), value);
    }

    private static <T> byte[] stored(MessageCodec<T> codec, Object value) {
        T record = codec.recordType().cast(value);
        return codec.encodeWithVersion(
                record, codec.lowestVersionIn(Versions.parse("0+")).applyAsInt(record));
    }
}
