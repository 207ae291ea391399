package dev.wirecord.compression;

import dev.wirecord.error.MissingLibraryException;
import org.jspecify.annotations.NullMarked;

/** Explains why a compression library has failed to load: it is missing, or its native code does not run. */
@NullMarked
final class LoadFailures {

    private LoadFailures() {}

    /**
     * Creates the error for a library.
     *
     * @param module the module name that a program must require
     * @param className the name of a class of the library
     */
    static MissingLibraryException explain(
            String compression, String artifact, String module, String className, LinkageError cause) {
        Module library;
        try {
            library = Class.forName(className, false, LoadFailures.class.getClassLoader())
                    .getModule();
        } catch (ClassNotFoundException _) {
            return new MissingLibraryException(compression, artifact, module, cause);
        }
        // snappy-java drops the JVM's exception, so the cause cannot tell whether access was denied.
        String advice = library.isNativeAccessEnabled()
                ? ""
                : " If the JVM denies native access, pass --enable-native-access="
                        + (library.isNamed() ? library.getName() : "ALL-UNNAMED") + " to java.";
        return new MissingLibraryException(
                "The library for " + compression + " cannot load its native code." + advice, artifact, cause);
    }
}
