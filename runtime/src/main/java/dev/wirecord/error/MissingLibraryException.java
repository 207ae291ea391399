package dev.wirecord.error;

/**
 * Thrown when the library for a compression is neither on the class path nor on the module path, or does not run on
 * this machine.
 */
public final class MissingLibraryException extends KafkaCodecException {

    private static final long serialVersionUID = 1L;

    private final String artifact;

    /**
     * Creates an error.
     *
     * @param compression the compression, as Kafka's configuration spells it
     * @param artifact group and artifact id of the library, as Maven writes them
     * @param module the library's module name
     * @param cause the error from loading it
     */
    public MissingLibraryException(String compression, String artifact, String module, Throwable cause) {
        this(
                "The library for " + compression + " cannot be loaded. Add the dependency " + artifact
                        + ", and on the module path \"requires " + module + "\".",
                artifact,
                cause);
    }

    /**
     * Creates an error for a library that is present.
     *
     * @param message what has failed, to which the cause is appended
     * @param artifact group and artifact id of the library, as Maven writes them
     * @param cause the error from loading it
     */
    public MissingLibraryException(String message, String artifact, Throwable cause) {
        super(message + describe(cause));
        initCause(cause);
        this.artifact = artifact;
    }

    private static String describe(Throwable error) {
        // The error of a failed class initializer has the reason only in its own cause.
        return error == null ? "" : " Cause: " + (error.getCause() == null ? error : error.getCause());
    }

    /** The library's group and artifact id, as in {@code org.xerial.snappy:snappy-java}. */
    public String artifact() {
        return artifact;
    }
}
