package dev.wirecord.processor;

import dev.wirecord.annotation.KafkaSchemas;
import dev.wirecord.processor.compilation.CompiledTypes;
import dev.wirecord.processor.compilation.InternalErrors;
import dev.wirecord.processor.compilation.ListedMessage;
import dev.wirecord.processor.compilation.Options;
import dev.wirecord.processor.compiler.EclipseWorkspace;
import dev.wirecord.processor.declaration.MessageAnnotations;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.incremental.ClassOutput;
import dev.wirecord.processor.incremental.MessageIndex;
import dev.wirecord.processor.incremental.RemovedMessages;
import dev.wirecord.processor.incremental.StaleCodecs;
import dev.wirecord.processor.provider.DistinctKeys;
import dev.wirecord.processor.provider.ProviderWriter;
import dev.wirecord.processor.session.ExportSession;
import dev.wirecord.processor.session.LockSession;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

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
public final class ProviderProcessor extends AbstractProcessor {

    private final Set<String> messages = new TreeSet<>();
    private final Set<String> listed = new TreeSet<>();
    private final Set<String> provided = new TreeSet<>();
    private final CompiledTypes compiled = new CompiledTypes();
    private final Reporter reporter = new Reporter(compiled::hasPartOf);
    private ClassOutput output;
    private MessageIndex index;
    private RemovedMessages removed;
    private boolean isRenewed;
    private LockSession lock;
    private ExportSession export;
    private ProviderWriter providers;
    private Element root;
    private WorkspaceSession workspace;

    /** For the compiler, which makes the instance itself. */
    public ProviderProcessor() {}

    @Override
    public Set<String> getSupportedAnnotationTypes() {
        // When it closes, it claims what it supports, which must not include the annotations of others.
        if (isClosing()) {
            return OtherProcessors.SHARED_ANNOTATIONS;
        }
        // The provider shows the errors of the other processors there, also those of a package with schemas.
        return EclipseWorkspace.builds(processingEnv)
                ? Set.of("*")
                : StaleCodecs.supportedAnnotations(processingEnv, MessageAnnotations.RECORD_ANNOTATIONS);
    }

    @Override
    public Set<String> getSupportedOptions() {
        return Set.of(Options.PROVIDER, Options.LOCK, Options.LOCK_MODE, Options.LOCK_BASE, Options.EXPORT);
    }

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        if (EclipseWorkspace.builds(processingEnv)) {
            WorkspaceSession session = workspace == null ? new WorkspaceSession(processingEnv) : workspace;
            workspace = round.processingOver() ? null : session;
            session.process(round);
        } else {
            processGuarded(round);
        }
        return isClosing() && !OtherProcessors.exist();
    }

    /** Reports an unexpected exception at the first message, or else at the first type. */
    private void processGuarded(RoundEnvironment round) {
        if (root == null) {
            root = round.getRootElements().stream().findFirst().orElse(null);
        }
        Element anchor = messages.isEmpty()
                ? root
                : elements().getTypeElement(messages.iterator().next());
        if (anchor == null) {
            processRound(round);
        } else {
            InternalErrors.guard(processingEnv, reporter, anchor, () -> processRound(round));
        }
    }

    private void processRound(RoundEnvironment round) {
        compiled.add(round);
        int before = messages.size();
        boolean isFirst = lock == null;
        if (isFirst) {
            output = new ClassOutput(processingEnv, ProviderProcessor.class);
            index = new MessageIndex(processingEnv, output);
            removed = new RemovedMessages(processingEnv, compiled, output, index);
            messages.addAll(MessagePipeline.findStale(processingEnv, compiled, output));
            lock = new LockSession(processingEnv, compiled, reporter);
            export = new ExportSession(processingEnv, compiled, reporter);
            providers =
                    new ProviderWriter(processingEnv, compiled, output, reporter, ProviderProcessor.class.getName());
        }
        lock.add(round);
        export.add(round);
        removed.add(round);
        MessageAnnotations.ALL.stream()
                .flatMap(annotation -> round.getElementsAnnotatedWith(annotation).stream())
                .map(Element::toString)
                // Records in compact source files cannot be looked up by name; CodecProcessor reports them.
                .filter(name -> elements().getTypeElement(name) != null)
                .forEach(messages::add);
        // Messages get a new provider anyway, and so do schemas, whose messages come with the next round.
        if (isFirst
                && removed.exist()
                && messages.isEmpty()
                && round.getElementsAnnotatedWith(KafkaSchemas.class).isEmpty()) {
            renewProvider();
        }
        // New messages may bring more with the next round, and codecs written in this one are seen in the next. What is
        // written in the round after that is still compiled by javac, in the last it is not. A message that comes later
        // yet gets a provider beside the first.
        boolean isSettled = messages.size() == before && messages.size() > listed.size();
        if (round.processingOver()) {
            finish(round.errorRaised());
        } else if (isSettled && reporter.isClean()) {
            List<ListedMessage> found = readMessages();
            if (found.stream().noneMatch(ListedMessage::isPending)) {
                writeProvider(found.stream().filter(ListedMessage::isComplete).toList());
                listed.addAll(messages);
            }
        }
    }

    /** Whether users name the processors with {@code -processor}, as they could before there was a ClosingProcessor. */
    private boolean isClosing() {
        return !OpeningProcessor.hasOpened(processingEnv);
    }

    private List<ListedMessage> readMessages() {
        return messages.stream()
                .map(name ->
                        MessagePipeline.list(processingEnv, compiled, elements().getTypeElement(name)))
                .toList();
    }

    /** Lists those of the messages that no provider has. */
    private void writeProvider(List<ListedMessage> complete) {
        Diagnostics diagnostics = new Diagnostics();
        MessagePipeline.checkTogether(complete, diagnostics);
        List<ListedMessage> earlier = earlier(complete);
        DistinctKeys.checkEarlier(complete, earlier, diagnostics);
        lock.check(complete, earlier, output, diagnostics);
        export.check(complete, earlier, output, diagnostics);
        print(diagnostics);
        List<ListedMessage> added = complete.stream()
                .filter(message -> !provided.contains(message.type().toString()))
                .toList();
        if (added.isEmpty() || !reporter.isClean()) {
            return;
        }
        provide(
                providers.written().isEmpty() ? sorted(added, earlier) : added,
                added.get(0).type());
    }

    /** Replaces a provider that lists removed messages, but only if the compiler sees all others. */
    private void renewProvider() {
        List<ListedMessage> remaining = earlier(List.of());
        isRenewed = remaining.size() == removed.remainingCount();
        if (isRenewed && !remaining.isEmpty()) {
            provide(remaining, remaining.get(0).type());
        }
    }

    private void provide(List<ListedMessage> all, TypeElement anchor) {
        if (providers.write(all, anchor)) {
            all.forEach(message -> provided.add(message.type().toString()));
        }
    }

    /** Returns the messages that are in the folder and not in this compilation, except the old names of renamed ones. */
    private List<ListedMessage> earlier(List<ListedMessage> current) {
        return index.others(compiled).stream()
                .filter(type -> !messages.contains(type.toString()))
                .map(type -> MessagePipeline.list(processingEnv, compiled, type))
                .filter(other -> other.isComplete()
                        && DistinctKeys.withKeyOf(other, current)
                                .allMatch(message -> index.isCopy(message.type(), other.type(), compiled)))
                .toList();
    }

    private static List<ListedMessage> sorted(List<ListedMessage> added, List<ListedMessage> earlier) {
        return Stream.concat(added.stream(), earlier.stream())
                .sorted(Comparator.comparing(message -> message.type().toString()))
                .toList();
    }

    /** Does what must wait for the last message. */
    private void finish(boolean isBroken) {
        // Retired messages generate no code, so the last round may follow them directly.
        if (!isBroken && messages.size() > listed.size()) {
            List<ListedMessage> found = readMessages();
            if (found.stream().allMatch(ListedMessage::isComplete)) {
                Diagnostics diagnostics = new Diagnostics();
                List<ListedMessage> earlier = earlier(found);
                DistinctKeys.checkEarlier(found, earlier, diagnostics);
                lock.check(found, earlier, output, diagnostics);
                print(diagnostics);
            }
        }
        lock.finish(isBroken);
        List<TypeElement> types =
                provided.stream().map(elements()::getTypeElement).toList();
        if (isRenewed && messages.isEmpty()) {
            removed.unlist(providers.written(), types);
        } else if (!types.isEmpty()) {
            providers.writeService();
            index.write(types);
        } else if (!Reporter.eclipseErrors(processingEnv.getMessager())
                .withoutPosition()
                .isEmpty()) {
            providers.writeFailed(
                    messages.stream().map(elements()::getTypeElement).toList(), root);
        }
        // Not before: looking at a module's services makes javac resolve them, and the provider must exist.
        types.stream().findFirst().ifPresent(providers::requireProvides);
        removed.finish();
        export.finish(isBroken);
    }

    private void print(Diagnostics diagnostics) {
        reporter.print(diagnostics, processingEnv.getMessager());
    }

    private Elements elements() {
        return processingEnv.getElementUtils();
    }
}
