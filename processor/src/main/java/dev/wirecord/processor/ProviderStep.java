package dev.wirecord.processor;

import dev.wirecord.processor.compilation.Compilation;
import dev.wirecord.processor.compilation.InternalErrors;
import dev.wirecord.processor.compilation.Options;
import dev.wirecord.processor.compiler.EclipseWorkspace;
import dev.wirecord.processor.diagnostic.Reporter;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;

/**
 * Writes the provider of a folder of classes, which lists all messages in it, and the service entry by which {@code
 * CodecRegistry.load()} finds it. Messages that an earlier compilation has left there are listed as well.
 *
 * <p>The provider is named after the first message by name: two compilations never share a record, so their providers
 * never clash on one class path. {@value Options#PROVIDER} gives it another name, for a {@code provides} in a {@code
 * module-info} that should not change. Messages that other processors write when it is there already get one of their
 * own, named after the first of them in any case.
 *
 * <p>{@value Options#LOCK} names the wire lock. A refused edit is an error like any other, so that the codec written before
 * it never leaves the build.
 *
 * <p>Build tools hand both options to the compilation of tests, too. A provider or a lock that belongs to the main sources
 * is left to them.
 */
final class ProviderStep {

    private final Compilation compilation;
    private final Reporter reporter;
    private Element root;
    private BatchSession batch;
    private WorkspaceSession workspace;

    ProviderStep(Compilation compilation) {
        this.compilation = compilation;
        this.reporter = compilation.newReporter();
    }

    void process(RoundEnvironment round) {
        if (EclipseWorkspace.builds(compilation.environment())) {
            WorkspaceSession session = workspace == null ? new WorkspaceSession(compilation) : workspace;
            workspace = round.processingOver() ? null : session;
            session.process(round);
        } else {
            processGuarded(round);
        }
    }

    /** Reports an unexpected exception at the first message, or else at the first type. */
    private void processGuarded(RoundEnvironment round) {
        if (root == null) {
            root = round.getRootElements().stream().findFirst().orElse(null);
        }
        Element anchor = batch == null ? root : batch.anchor();
        if (anchor == null) {
            processRound(round);
        } else {
            InternalErrors.guard(reporter, anchor, () -> processRound(round));
        }
    }

    private void processRound(RoundEnvironment round) {
        if (batch == null) {
            batch = new BatchSession(compilation, reporter, root);
        }
        batch.process(round);
    }
}
