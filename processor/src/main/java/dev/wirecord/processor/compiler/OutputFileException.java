package dev.wirecord.processor.compiler;

import java.io.IOException;
import java.io.UncheckedIOException;

/** An I/O error in the compiler's output directories, such as a full disk. It is not reported as a bug of the processor. */
public final class OutputFileException extends UncheckedIOException {

    private static final long serialVersionUID = 1L;

    private OutputFileException(String message, IOException cause) {
        super(message, cause);
    }

    /** Creates the exception for a file that cannot be read. */
    public static OutputFileException reading(String file, IOException cause) {
        return new OutputFileException(file + " cannot be read", cause);
    }

    /** Creates the exception for a file or directory that cannot be written. */
    public static OutputFileException writing(String file, IOException cause) {
        return new OutputFileException(file + " cannot be written", cause);
    }
}
