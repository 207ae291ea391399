package dev.wirecord.jmh.value;

import dev.wirecord.jmh.wide.SparseEvent;
import dev.wirecord.jmh.wide.SparseEventCodec;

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

    /** Returns Fory's compatible mode. */
    public Format<?> fory() {
        Events events = new Events();
        return switch (this) {
            case INVOICE -> ForyFormats.COMPATIBLE.of(events::invoiceIssued, InvoiceIssued.class);
            case SPARSE -> ForyFormats.COMPATIBLE.of(() -> SparseEvent.random(events), SparseEvent.class);
        };
    }
}
