package dev.wirecord.browser.shim.dev.wirecord.compression;

import dev.wirecord.error.MissingLibraryException;

/** Looks up no class or module, because the script contains its decompressors. */
final class LoadFailures {

    private LoadFailures() {}

    static MissingLibraryException explain(
            String compression, String artifact, String module, String className, LinkageError cause) {
        return new MissingLibraryException(compression, artifact, module, cause);
    }
}
