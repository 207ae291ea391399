package dev.wirecord.jmh.value;

import dev.wirecord.jmh.wide.NamedSparseEvent;
import dev.wirecord.jmh.wide.NamedSparseEventCodec;
import dev.wirecord.jmh.wide.SparseEvent;
import dev.wirecord.jmh.wide.SparseEventCodec;
import dev.wirecord.jmh.wide.SparseProtobuf;

/** The events that stress nullable values. */
public enum EventShape {
    /** An {@link InvoiceIssued}. */
    INVOICE,
    /** An event of 60 fields, of which 35 are null on average. Which ones are null differs between the values. */
    SPARSE;

    /** Returns Wirecord's serde. */
    public Format<?> serde() {
        Events events = new Events();
        return switch (this) {
            case INVOICE -> EventFormats.serde(events::invoiceIssued, InvoiceIssuedCodec.INSTANCE);
            case SPARSE -> EventFormats.serde(() -> SparseEvent.random(events), SparseEventCodec.INSTANCE);
        };
    }

    /** Returns Wirecord's serde for the same values, stored by name. */
    public Format<?> byName() {
        Events events = new Events();
        return switch (this) {
            case INVOICE ->
                EventFormats.serde(() -> NamedInvoice.of(events.invoiceIssued()), NamedInvoiceCodec.INSTANCE);
            case SPARSE -> EventFormats.serde(() -> NamedSparseEvent.random(events), NamedSparseEventCodec.INSTANCE);
        };
    }

    /** Returns Protobuf, which has plain numbers for times and decimals. */
    public Format<?> protobuf() {
        Events events = new Events();
        return switch (this) {
            case INVOICE ->
                ProtobufFormats.of(
                        events::invoiceIssued,
                        InvoiceIssued.class,
                        InvoiceSizes::toProtobuf,
                        Proto.InvoiceIssued.parser());
            case SPARSE ->
                ProtobufFormats.of(
                        () -> SparseEvent.random(events),
                        SparseEvent.class,
                        SparseProtobuf::of,
                        Proto.SparseEvent.parser());
        };
    }

    public Format<?> jackson() {
        Events events = new Events();
        return switch (this) {
            case INVOICE -> JacksonFormats.of(events::invoiceIssued, InvoiceIssued.class);
            case SPARSE -> JacksonFormats.of(() -> SparseEvent.random(events), SparseEvent.class);
        };
    }

    /** Returns Fory's compatible mode. */
    public Format<?> fory() {
        Events events = new Events();
        return switch (this) {
            case INVOICE -> ForyFormats.COMPATIBLE.of(events::invoiceIssued, InvoiceIssued.class);
            case SPARSE -> ForyFormats.COMPATIBLE.of(() -> SparseEvent.random(events), SparseEvent.class);
        };
    }
}
