package dev.wirecord.jmh.value;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.wirecord.codec.MessageCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.specific.SpecificDatumWriter;

/**
 * Encodes and decodes a series of values with one library. Encoding includes building the library's object, because
 * Protobuf caches sizes in it.
 *
 * @param <S> the source of a value
 * @param <M> the library's object
 */
public final class Format<S, M> {

    private static final int SLOTS = 64;

    interface Step<A, B> {
        B apply(A input) throws IOException;
    }

    private final List<S> sources = new ArrayList<>();
    private final byte[][] encoded = new byte[SLOTS][];
    private final Function<S, M> builder;
    private final Step<M, byte[]> encoder;
    private final Step<byte[], M> decoder;
    private int slot;

    private Format(Function<Random, S> source, Function<S, M> builder, Step<M, byte[]> encoder, Step<byte[], M> decoder)
            throws IOException {
        this.builder = builder;
        this.encoder = encoder;
        this.decoder = decoder;
        Random random = new Random(1);
        for (int i = 0; i < SLOTS; i++) {
            sources.add(source.apply(random));
            M built = builder.apply(sources.get(i));
            encoded[i] = encoder.apply(built);
            if (!built.equals(decoder.apply(encoded[i]))) {
                throw new IllegalStateException("round trip failed for " + built);
            }
        }
    }

    static <S> Format<S, S> wirecord(Function<Random, S> source, Function<S, S> builder, MessageCodec<S> codec)
            throws IOException {
        return new Format<>(source, builder, value -> codec.encodeWithVersion(value, 0), codec::decodeWithVersion);
    }

    static <S, M extends MessageLite> Format<S, M> protobuf(
            Function<Random, S> source, Function<S, M> builder, Parser<M> parser) throws IOException {
        return new Format<>(source, builder, MessageLite::toByteArray, parser::parseFrom);
    }

    /** Uses Avro's generated coders, and reuses its encoder, decoder and buffer. */
    static <S, M> Format<S, M> avro(Function<Random, S> source, Function<S, M> builder, Class<M> type)
            throws IOException {
        // Avro instantiates only classes that the application has listed.
        System.setProperty("org.apache.avro.SERIALIZABLE_PACKAGES", type.getPackageName());
        SpecificData.getForClass(type).setCustomCoders(true);
        SpecificDatumWriter<M> writer = new SpecificDatumWriter<>(type);
        SpecificDatumReader<M> reader = new SpecificDatumReader<>(type);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(out, null);
        BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(new byte[0], null);
        return new Format<>(
                source,
                builder,
                value -> {
                    out.reset();
                    writer.write(value, encoder);
                    encoder.flush();
                    return out.toByteArray();
                },
                bytes -> reader.read(null, DecoderFactory.get().binaryDecoder(bytes, decoder)));
    }

    /** Builds and encodes the next value. */
    public byte[] encode() throws IOException {
        return encoder.apply(builder.apply(sources.get(slot++ & (SLOTS - 1))));
    }

    /** Decodes the next value. */
    public M decode() throws IOException {
        return decoder.apply(encoded[slot++ & (SLOTS - 1)]);
    }

    /** Returns the mean encoded size in bytes. */
    long meanSize() {
        return Math.round(
                Stream.of(encoded).mapToInt(bytes -> bytes.length).average().orElseThrow());
    }
}
