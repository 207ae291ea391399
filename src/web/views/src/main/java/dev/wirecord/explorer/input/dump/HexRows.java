package dev.wirecord.explorer.input.dump;

/** Parses rows of hex digits in groups of any size. */
final class HexRows implements RowReader {

    @Override
    public boolean hasBytes(DumpRow row) {
        return !new HexRow(row).isEmpty();
    }

    @Override
    public boolean has(DumpRow row, long count) {
        return new HexRow(row).has(count);
    }

    @Override
    public byte[] exactly(DumpRow row, long count) {
        return new HexRow(row).exactly(count);
    }

    @Override
    public byte[] last(DumpRow row, int width) {
        return new HexRow(row).last(width);
    }
}
