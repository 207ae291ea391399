package dev.wirecord.processor.compilation;

import dev.wirecord.processor.compiler.EclipseInternals;
import dev.wirecord.processor.compiler.OutputFileException;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.List;
import javax.lang.model.element.Element;

/** Turns an unexpected exception into a compile error. Uncaught, it would end the build without naming a source file. */
public final class InternalErrors {

    private InternalErrors() {}

    /** Runs work for an element, and prints an exception as an error at that element. */
    public static void guard(Reporter reporter, Element element, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            Diagnostics diagnostics = new Diagnostics();
            report(e, element, List.of(), diagnostics);
            reporter.print(diagnostics);
        }
    }

    /** Reports an exception that was thrown for an element, while the fields in {@code path} were being read. */
    public static void report(
            RuntimeException exception, Element element, List<Element> path, Diagnostics diagnostics) {
        if (exception instanceof OutputFileException failure) {
            diagnostics.reportOutputError(SourceAnchor.at(element), failure);
            return;
        }
        EclipseInternals.missingType(exception)
                .ifPresentOrElse(
                        type -> MissingTypes.report(element, type, path, diagnostics),
                        () -> diagnostics.reportInternalError(SourceAnchor.at(element), exception));
    }
}
