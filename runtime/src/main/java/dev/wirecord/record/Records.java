package dev.wirecord.record;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.wirecord.io.Output;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The value of a {@code records} field: the bytes of record batches, one after the other. Batches are parsed only
 * during iteration, and nothing is copied from an array; see {@link #viewOf} for direct buffers. The bytes are shared
 * with the decoded message, and must not be changed while they are in use.
 *
 * <pre>{@code
 * for (RecordBatch batch : records) {
 *     for (var record : batch) {
 *         System.out.println(record.offset() + ": " + record.valueLength() + " bytes");
 *     }
 * }
 * }</pre>
 *
 * <p>Brokers answer a fetch with as many bytes as were requested, so the last batch may be cut off. Iteration ends
 * before it, and {@link #partialBytes} returns how much of it is there. Bytes that are not a batch cause a {@link
 * dev.wirecord.error.CorruptBatchException} when iteration reaches them, not before.
 */
public final class Records implements Iterable<RecordBatch>, Serializable {

    private static final long serialVersionUID = 1L;

    /** No batches. */
    public static final Records EMPTY = of(new byte[0]);

    // Marks a foreign buffer whose batches are views of it, rather than of a copy. A flag would make every instance
    // eight bytes larger.
    private static final byte[] IN_PLACE = {};

    /** The array with the bytes; null or {@link #IN_PLACE} if they are in {@link #foreign}. */
    private final byte[] array;

    private final int start;
    private final int length;

    /** The read-only buffer with the bytes, or null if they are in an accessible array. */
    @SuppressWarnings("serial") // Java serialization writes a proxy, and Kryo skips transient fields.
    private final ByteBuffer foreign;

    // Null for the default, which is recognized by identity and must survive Kryo's copy of this field.
    @SuppressWarnings("serial")
    private final DecompressionLimits limits;

    @SuppressWarnings("unused") // Kryo calls it, and then sets the fields.
    private Records() {
        this(null, 0, 0);
    }

    private Records(byte[] array, int start, int length, ByteBuffer foreign, DecompressionLimits limits) {
        this.array = array;
        this.start = start;
        this.length = length;
        this.foreign = foreign;
        this.limits = limits == DecompressionLimits.DEFAULT ? null : limits;
    }

    // Most programs never have such a buffer, and with a class in its signature that is not resolved, the JIT would not
    // inline this.
    private Records(byte[] array, int start, int length) {
        this.array = array;
        this.start = start;
        this.length = length;
        this.foreign = null;
        this.limits = null;
    }

    /**
     * Returns a view of the remaining bytes of {@code bytes}, whose position does not move. The batches of a direct or
     * read-only buffer are copied when they are iterated; {@link #viewOf} avoids that.
     */
    public static Records of(ByteBuffer bytes) {
        return of(bytes, /* inPlace= */ false);
    }

    private static Records of(ByteBuffer bytes, boolean inPlace) {
        if (bytes.hasArray()) {
            return of(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        }
        return new Records(
                inPlace ? IN_PLACE : null,
                bytes.position(),
                bytes.remaining(),
                bytes.asReadOnlyBuffer(),
                DecompressionLimits.DEFAULT);
    }

    /** Returns a view of {@code bytes}. */
    public static Records of(byte[] bytes) {
        return of(bytes, 0, bytes.length);
    }

    /**
     * Returns a view of a part of {@code bytes}.
     *
     * @throws IndexOutOfBoundsException when the part is not within the array
     */
    public static Records of(byte[] bytes, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        return new Records(bytes, offset, length);
    }

    /**
     * Returns a view of the remaining bytes of {@code bytes} whose batches are views too, even if the buffer is direct
     * or read-only. Batch headers, checksums and {@link RecordBatch#buffer} are read in place. The parser and the
     * decompressors need an array, so a batch of such a buffer is copied once when its records are first read; one of
     * magic 0 or 1 is copied when iteration reaches it. Do not overwrite or release the buffer while the batches or
     * their records are in use.
     */
    public static Records viewOf(ByteBuffer bytes) {
        return of(bytes, /* inPlace= */ true);
    }

    /**
     * Returns a view of a part of a buffer as {@link #viewOf} does, but keeps the buffer itself instead of a duplicate.
     * The caller must never change its limit afterwards.
     *
     * @throws IllegalArgumentException if the buffer is not read-only
     * @throws IndexOutOfBoundsException if the part is not below the limit
     */
    public static Records wrap(ByteBuffer readOnly, int index, int length) {
        if (!readOnly.isReadOnly()) {
            throw new IllegalArgumentException("buffer must be read-only");
        }
        Objects.checkFromIndexSize(index, length, readOnly.limit());
        return new Records(IN_PLACE, index, length, readOnly, DecompressionLimits.DEFAULT);
    }

    /**
     * Returns a view of a part of these bytes, with the same decompression limits. To select whole batches, use {@link
     * RecordBatch#position} and {@link RecordBatch#sizeInBytes}.
     *
     * @throws IndexOutOfBoundsException when the part is not within these bytes
     */
    public Records slice(int position, int size) {
        Objects.checkFromIndexSize(position, size, length);
        return new Records(array, start + position, size, foreign, limits);
    }

    /** Returns the same batches with {@code newLimits} for the size of each when its records are decompressed. */
    public Records withLimits(DecompressionLimits newLimits) {
        return new Records(array, start, length, foreign, Objects.requireNonNull(newLimits, "newLimits"));
    }

    /** Returns the bytes as a read-only view with its own position. */
    public ByteBuffer buffer() {
        return foreign != null
                ? foreign.slice(start, length)
                : ByteBuffer.wrap(array, start, length).slice().asReadOnlyBuffer();
    }

    /** Writes the bytes at index {@code at}, and returns the index after them. */
    public int put(Output out, int at) {
        return foreign != null ? out.putPayload(at, buffer()) : out.putPayload(at, array, start, length);
    }

    /** The size of the batches in bytes, including a partial one. */
    public int sizeInBytes() {
        return length;
    }

    /** Whether there are no bytes. */
    public boolean isEmpty() {
        return length == 0;
    }

    /**
     * Returns the batches in the order of their bytes, up to a partial one.
     *
     * @return an iterator that throws {@link dev.wirecord.error.CorruptBatchException} where the next bytes are not a
     *     batch: their length is too small for a batch or too large for an array, or their magic is unknown
     */
    @Override
    public Iterator<RecordBatch> iterator() {
        return new Batches(walk());
    }

    /**
     * Returns how many bytes at the end belong to a batch that is cut off; 0 when all batches are complete.
     *
     * @throws dev.wirecord.error.CorruptBatchException when the bytes before them are not batches
     */
    public int partialBytes() {
        BatchWalk walk = walk();
        while (walk.find()) {
            walk.advance();
        }
        return length - walk.position();
    }

    /**
     * Returns a copy with only the records that match {@code predicate}, for a Fetch response. Dropped records leave
     * offset gaps, as after log compaction; brokers reject such a batch in a Produce request.
     *
     * <ul>
     *   <li>Every checksum is verified. The decompression limits apply, and the result inherits them.
     *   <li>Control batches, such as transaction markers, and unchanged batches are copied byte for byte.
     *   <li>A changed batch keeps its offset range, producer state, leader epoch, timestamp type, delete horizon and
     *       compression. Magic 0 and 1 become magic 2.
     *   <li>A batch that loses all its records remains as an empty batch, so that consumers advance past it.
     *   <li>A truncated last batch is cut down to its offset and length, since its records cannot be verified.
     * </ul>
     *
     * @param predicate called once for each record, in order, including those of aborted transactions; never for a
     *     control record
     * @throws dev.wirecord.error.CorruptBatchException when a batch is corrupt or exceeds the decompression limits
     * @throws dev.wirecord.error.InvalidValueException when {@link RecordBatchBuilder} rejects a changed batch, for
     *     example because its offsets do not increase
     * @throws dev.wirecord.error.MissingLibraryException when a batch is compressed and the library is missing
     */
    public Records filter(Predicate<? super Record> predicate) {
        return new BatchRewriter(predicate, UnaryOperator.identity())
                .rewrite(this)
                .withLimits(limits());
    }

    /**
     * Returns a copy in which each record has the key, value and headers of the record that {@code mapper} returns.
     * Offsets, timestamps and sequence numbers stay, so this works for Produce requests as well as Fetch responses.
     * Batches are handled as in {@link #filter}, with the same exceptions.
     *
     * <pre>{@code
     * Records withoutHeaders = records.map(record -> record.withHeaders(List.of()));
     * }</pre>
     *
     * @param mapper called once for each record except control records, in order; returns its argument to leave the
     *     record unchanged, and never null
     * @see Record#withKey
     * @see Record#withValue
     * @see Record#withHeaders
     */
    public Records map(UnaryOperator<Record> mapper) {
        return new BatchRewriter(record -> true, mapper).rewrite(this).withLimits(limits());
    }

    private DecompressionLimits limits() {
        return limits == null ? DecompressionLimits.DEFAULT : limits;
    }

    private BatchWalk walk() {
        DecompressionLimits limits = limits();
        if (foreign == null) {
            return new BatchWalk(array, start, length, limits);
        }
        if (array == IN_PLACE) {
            return new BatchWalk(buffer(), limits);
        }
        byte[] copy = new byte[length];
        foreign.get(start, copy);
        return new BatchWalk(copy, 0, length, limits);
    }

    /** Whether the bytes are the same. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Records records && buffer().equals(records.buffer());
    }

    @Override
    public int hashCode() {
        return buffer().hashCode();
    }

    @Override
    public String toString() {
        return "Records[" + length + " bytes]";
    }

    // Unless it sees the fields, Jackson writes only the property "empty", and would read that as no records.
    @JsonProperty
    @SuppressWarnings("unused")
    private void setEmpty(boolean empty) {
        if (array == null) {
            throw new IllegalArgumentException("Jackson cannot read Records. Convert the message with WirecordJson");
        }
    }

    private Object writeReplace() {
        byte[] bytes = new byte[length];
        buffer().get(bytes);
        return new Serialized(bytes, limits == null, limits().maxBytes(), limits().maxRatio());
    }

    private void readObject(ObjectInputStream in) throws InvalidObjectException {
        throw new InvalidObjectException("Records must be serialized as Records.Serialized");
    }

    /** The serialization proxy. Its name and components are stored data. */
    private record Serialized(byte[] bytes, boolean defaultLimits, int maxBytes, int maxRatio) implements Serializable {

        private Object readResolve() throws InvalidObjectException {
            try {
                Records records = of(bytes.clone());
                return defaultLimits ? records : records.withLimits(new DecompressionLimits(maxBytes, maxRatio));
            } catch (RuntimeException e) {
                throw new InvalidObjectException("invalid Records: " + e);
            }
        }
    }

    private static final class Batches implements Iterator<RecordBatch> {

        private final BatchWalk walk;

        Batches(BatchWalk walk) {
            this.walk = walk;
        }

        @Override
        public boolean hasNext() {
            return walk.find();
        }

        @Override
        public RecordBatch next() {
            if (!walk.find()) {
                throw new NoSuchElementException();
            }
            RecordBatch batch = walk.batch();
            walk.advance();
            return batch;
        }
    }
}
