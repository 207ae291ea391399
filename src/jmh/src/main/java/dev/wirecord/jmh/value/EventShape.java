package dev.wirecord.jmh.value;

import dev.wirecord.jmh.wide.InvoiceBean;
import dev.wirecord.jmh.wide.InvoiceBeanCodec;
import dev.wirecord.jmh.wide.NamedSparseEvent;
import dev.wirecord.jmh.wide.NamedSparseEventCodec;
import dev.wirecord.jmh.wide.SparseBean;
import dev.wirecord.jmh.wide.SparseBeanCodec;
import dev.wirecord.jmh.wide.SparseEvent;
import dev.wirecord.jmh.wide.SparseEventCodec;
import dev.wirecord.jmh.wide.SparseProtobuf;
import java.util.function.Supplier;

/** The events that stress nullable values. */
public enum EventShape {
    /** An {@link InvoiceIssued}. */
    INVOICE,
    /** An event of 60 fields, of which 35 are null on average. Which ones are null differs between the values. */
    SPARSE;

    /** How the application declares an event. */
    public enum Declaration {
        RECORD,
        /** A class with private fields, getters and setters. */
        BEAN
    }

    /** Returns Wirecord's serde. */
    public Format<?> serde() {
        Events events = new Events();
        return switch (this) {
            case INVOICE -> EventFormats.serde(events::invoiceIssued, InvoiceIssuedCodec.INSTANCE);
            case SPARSE -> EventFormats.serde(() -> SparseEvent.random(events), SparseEventCodec.INSTANCE);
        };
    }

    /** Returns Wirecord's serde for the same values, stored by name. */
    public Format<?> byName(Declaration declaration) {
        Events events = new Events();
        boolean isBean = declaration == Declaration.BEAN;
        return switch (this) {
            case INVOICE ->
                isBean
                        ? EventFormats.serde(() -> InvoiceBean.of(events.invoiceIssued()), InvoiceBeanCodec.INSTANCE)
                        : EventFormats.serde(() -> NamedInvoice.of(events.invoiceIssued()), NamedInvoiceCodec.INSTANCE);
            case SPARSE ->
                isBean
                        ? EventFormats.serde(() -> SparseBean.of(SparseEvent.random(events)), SparseBeanCodec.INSTANCE)
                        : EventFormats.serde(() -> NamedSparseEvent.random(events), NamedSparseEventCodec.INSTANCE);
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

    /** Returns Jackson databind. */
    public Format<?> jackson(Declaration declaration) {
        return JacksonFormats.of(values(declaration), values(declaration).get().getClass());
    }

    /** Returns Fory's compatible mode. */
    public Format<?> fory(Declaration declaration) {
        return ForyFormats.COMPATIBLE.of(
                values(declaration), values(declaration).get().getClass());
    }

    private Supplier<?> values(Declaration declaration) {
        Events events = new Events();
        boolean isBean = declaration == Declaration.BEAN;
        return switch (this) {
            case INVOICE -> isBean ? () -> InvoiceBean.of(events.invoiceIssued()) : events::invoiceIssued;
            case SPARSE -> isBean ? () -> SparseBean.of(SparseEvent.random(events)) : () -> SparseEvent.random(events);
        };
    }
}
