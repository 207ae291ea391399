package dev.wirecord.explorer.input.dump;

/** Reads the bytes of a dump's lines. */
interface RowReader {

    /** Whether there are bytes behind the offset. */
    boolean hasBytes(DumpRow row);

    /** Whether the line can have that many bytes. */
    boolean has(DumpRow row, long count);

    /**
     * The bytes of a line whose number the offsets say.
     *
     * @throws InputException when the line has more or fewer
     */
    byte[] exactly(DumpRow row, long count);

    /**
     * The bytes of a last line, as far as it shows them itself.
     *
     * @param width how many the lines before have; 0 when there is none
     * @throws InputException when it does not show where they end
     */
    byte[] last(DumpRow row, int width);
}
