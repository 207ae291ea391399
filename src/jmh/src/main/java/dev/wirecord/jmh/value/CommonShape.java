package dev.wirecord.jmh.value;

import dev.wirecord.codec.CodecRegistry;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Kinds of events that are common in public data sets, and that stress other paths than the invoice does. */
@NullMarked
public enum CommonShape {
    /** A small nested record of short strings and numbers. */
    NESTED,
    /** English text of about 2 KB with a few typographic quotes. */
    PROSE,
    /** Short Cyrillic strings that alternate with ASCII ones. */
    CYRILLIC,
    /** Short Japanese strings that alternate with ASCII ones. */
    JAPANESE,
    /** A map of about 20 strings. */
    MAP,
    /** A product with three URIs. */
    URIS,
    /** About 50 records of three floats. */
    FLOATS,
    /** About 50 records of two longs and two ints. */
    INTEGERS,
    /** Three lists of about 200 numbers, each of one of four classes. */
    NUMBER_LISTS;

    /** Returns Wirecord's serde. */
    public Format<?> serde() {
        return serde(new CommonValues(this, /* usesWirecordLists= */ true)::next, type());
    }

    private static <T> Format<T> serde(Supplier<?> values, Class<T> type) {
        return EventFormats.serde(
                () -> type.cast(values.get()), CodecRegistry.load().codec(type));
    }

    /** Returns Protobuf, which has strings for URIs. */
    public Format<?> protobuf() {
        return CommonProtobuf.format(this, peerValues()::next);
    }

    /** Returns Fory's compatible mode. */
    public Format<?> fory() {
        return ForyFormats.COMPATIBLE.of(peerValues()::next, type());
    }

    private CommonValues peerValues() {
        return new CommonValues(this, /* usesWirecordLists= */ false);
    }

    private Class<?> type() {
        return peerValues().next().getClass();
    }
}
