package dev.wirecord.jmh.value;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.jmh.wide.NamedSparseEvent;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The events by name that are converted to and from JSON and Connect's data. */
public enum NamedEvent {
    /** A small nested record of short strings and numbers. */
    SMALL,
    /** A nested invoice with one to seven charges. */
    INVOICE,
    /** An invoice with 100 charges. */
    LARGE_INVOICE,
    /** 60 fields, of which 35 are null on average. */
    SPARSE,
    /** About 50 records of two longs and two ints. */
    TRADES;

    /** The version in which events are written. */
    public static final int VERSION = 1;

    /** Returns the same values at each call. */
    public List<Record> samples() {
        return Stream.generate(source())
                .limit(this == LARGE_INVOICE ? 16 : 256)
                .map(Record.class::cast)
                .toList();
    }

    /** Returns the codec, which accepts only the values of this event. */
    @SuppressWarnings("unchecked") // the codec casts each value
    public MessageCodec<Record> codec() {
        return CodecRegistry.codecOf((Class<Record>) source().get().getClass());
    }

    private Supplier<Object> source() {
        Events events = new Events();
        return switch (this) {
            case SMALL -> new CommonValues(CommonShape.NESTED, /* usesWirecordLists= */ false)::next;
            case INVOICE -> () -> NamedInvoice.of(events.invoiceIssued());
            case LARGE_INVOICE -> () -> NamedInvoice.of(events.invoiceWith(100));
            case SPARSE -> () -> NamedSparseEvent.random(events);
            case TRADES -> new CommonValues(CommonShape.INTEGERS, /* usesWirecordLists= */ false)::next;
        };
    }
}
