package dev.wirecord.processor.emit;

import java.util.concurrent.Callable;

/** Makes the processor treat small declarations like large ones, which take much longer to compile. Not thread-safe. */
public final class SplitCodecs {

    private SplitCodecs() {}

    /** Runs a compilation with all size thresholds at 0, and returns its result. */
    public static <T> T compile(Callable<T> compilation) throws Exception {
        int entries = SizeThresholds.maxUnsplitEntries;
        int cases = SizeThresholds.maxInlineCases;
        SizeThresholds.maxUnsplitEntries = 0;
        SizeThresholds.maxInlineCases = 0;
        try {
            return compilation.call();
        } finally {
            SizeThresholds.maxUnsplitEntries = entries;
            SizeThresholds.maxInlineCases = cases;
        }
    }
}
