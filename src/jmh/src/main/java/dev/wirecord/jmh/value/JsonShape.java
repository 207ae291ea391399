package dev.wirecord.jmh.value;

/** The values that are converted to and from JSON, and the form of their Java types. */
public enum JsonShape {
    TICK(Shape.TICK, /* isReadable= */ false),
    CLICK(Shape.CLICK, /* isReadable= */ false),
    ORDER(Shape.ORDER, /* isReadable= */ false),
    SERIES(Shape.SERIES, /* isReadable= */ false),
    RICH(Shape.RICH, /* isReadable= */ false),
    RICH_READABLE(Shape.RICH, /* isReadable= */ true),
    /** An {@link Invoice}. */
    INVOICE_READABLE(Shape.ORDER, /* isReadable= */ true),
    ASCII(Shape.ASCII, /* isReadable= */ false),
    CYRILLIC(Shape.CYRILLIC, /* isReadable= */ false);

    final Shape shape;
    final boolean isReadable;

    JsonShape(Shape shape, boolean isReadable) {
        this.shape = shape;
        this.isReadable = isReadable;
    }
}
