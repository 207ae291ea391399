package dev.wirecord.explorer.conversation;

import dev.wirecord.net.internal.gzip.GzipInput;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Decompresses the first bytes of a gzipped stream without consuming it. */
final class GzipBeginning {

    /** More than the largest extra field of a gzip header. */
    private static final int MAX_COMPRESSED_BYTES = 1 << 17;

    private GzipBeginning() {}

    /**
     * Returns up to {@code count} decompressed bytes of a stream that supports marks.
     *
     * @return empty if the stream is truncated or corrupt before that
     */
    static Optional<byte[]> peek(InputStream file, int count) throws IOException {
        file.mark(MAX_COMPRESSED_BYTES);
        try (GzipInput gzip = new GzipInput(new Lookahead(file))) {
            byte[] beginning = gzip.readNBytes(count);
            boolean isDamaged = gzip.isTruncated() || gzip.corruption().isPresent();
            return isDamaged && beginning.length < count ? Optional.empty() : Optional.of(beginning);
        }
    }

    /** Ends before the mark becomes invalid, and returns to the mark when it is closed. */
    private static final class Lookahead extends FilterInputStream {

        private int remaining = MAX_COMPRESSED_BYTES;

        Lookahead(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = remaining == 0 ? -1 : in.read(bytes, offset, Math.min(length, remaining));
            remaining -= Math.max(count, 0);
            return count;
        }

        @Override
        public void close() throws IOException {
            in.reset();
        }
    }
}
