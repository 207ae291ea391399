package dev.wirecord.explorer.summary;

import java.util.SortedMap;
import java.util.TreeMap;

/** A log-linear histogram of microseconds, whose percentiles are within 1 % of the exact value. */
final class Histogram {

    /** With 64 buckets per power of two, a bucket's midpoint is within 1/128 of every value in it. */
    private static final int BUCKET_BITS = 6;

    private static final int BUCKETS = 1 << BUCKET_BITS;

    /** Rows are allocated on first use, because most latencies span only a few powers of two. */
    private final SortedMap<Integer, long[]> rows = new TreeMap<>();

    private long count;
    private long min = Long.MAX_VALUE;
    private long max;

    void add(long micros) {
        int row = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(micros) - BUCKET_BITS);
        int bucket = (int) (micros >>> Math.max(0, row - 1)) & (BUCKETS - 1);
        rows.computeIfAbsent(row, any -> new long[BUCKETS])[bucket]++;
        count++;
        min = Math.min(min, micros);
        max = Math.max(max, micros);
    }

    long count() {
        return count;
    }

    long max() {
        return max;
    }

    /** Returns a percentile by the nearest-rank method. The histogram must not be empty. */
    long percentile(int percent) {
        long rank = (count * percent + 99) / 100;
        long seen = 0;
        for (var row : rows.entrySet()) {
            for (int bucket = 0; bucket < BUCKETS && rank < count; bucket++) {
                seen += row.getValue()[bucket];
                if (seen >= rank) {
                    return Math.max(min, Math.min(max, midpoint(row.getKey(), bucket)));
                }
            }
        }
        return max;
    }

    private static long midpoint(int row, int bucket) {
        return row == 0 ? bucket : ((long) (BUCKETS + bucket) << (row - 1)) + (1L << (row - 1)) / 2;
    }
}
