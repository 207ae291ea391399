package dev.wirecord.processor.incremental;

import com.palantir.javapoet.ClassName;
import javax.annotation.processing.ProcessingEnvironment;
import javax.tools.StandardLocation;

/**
 * Detects generated classes that a failed build has left out of date, by their file times. javac writes class files until its
 * first error, so an edited record can have a current class file, and the build tool then does not compile it again.
 */
public final class FailedBuilds {

    private final ProcessingEnvironment environment;

    public FailedBuilds(ProcessingEnvironment environment) {
        this.environment = environment;
    }

    /** Returns whether a generated source has no class file, or an older one. */
    boolean leftUncompiled(ClassName generated) {
        return lastModified(StandardLocation.SOURCE_OUTPUT, generated, ".java") > classTime(generated);
    }

    /** Returns whether a build has compiled a record, but not the source that it has generated for the record. */
    public boolean compiledRecordWithout(ClassName generated, ClassName record) {
        // The source alone is also newer in copied output, where replacing a class fails with -Xlint:all -Werror.
        return leftUncompiled(generated) && classTime(record.topLevelClassName()) > classTime(generated);
    }

    private long classTime(ClassName type) {
        return lastModified(StandardLocation.CLASS_OUTPUT, type, ".class");
    }

    private long lastModified(StandardLocation location, ClassName type, String extension) {
        return ClassOutput.lastModified(environment, location, ClassOutput.path(type, extension));
    }
}
