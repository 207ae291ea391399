package dev.wirecord.processor;

import com.palantir.javapoet.ClassName;
import dev.wirecord.processor.check.ResponseVersionsCheck;
import dev.wirecord.processor.declaration.MessageAnnotations;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.emit.ProviderEmitter;
import dev.wirecord.processor.model.MessageModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
 * never clash on one class path. {@value #PROVIDER_OPTION} gives it another name, for a {@code provides} in a {@code
 * module-info} that should not change. Messages that other processors write when it is there already get one of their
 * own, named after the first of them in any case.
 *
 * <p>{@value LockOptions#FILE} names the wire lock. A refused edit is an error like any other, so that the codec written before
 * it never leaves the build.
 *
 * <p>Build tools hand both options to the compilation of tests, too. A provider or a lock that belongs to the main sources
 * is left to them.
 */
public final class ProviderProcessor extends AbstractProcessor {

    static final String PROVIDER_OPTION = "wirecord.provider";

    private final Set<String> messages = new TreeSet<>();
    private final Set<String> listed = new TreeSet<>();
    private final Set<String> provided = new TreeSet<>();
    private final List<ClassName> providers = new ArrayList<>();
    private final CompiledTypes compiled = new CompiledTypes();
    private final Reporter reporter = new Reporter(compiled::hasPartOf);
    private ClassOutput output;
    private MessageIndex index;
    private LockSession lock;
    private ExportSession export;

    /** For the compiler, which makes the instance itself. */
    public ProviderProcessor() {}

    @Override
    public Set<String> getSupportedAnnotationTypes() {
        // When it closes, it claims what it supports, which must not include the annotations of others.
        return isClosing()
                ? OtherProcessors.SHARED_ANNOTATIONS
                : StaleCodecs.supportedAnnotations(processingEnv, MessageAnnotations.RECORD_ANNOTATIONS);
    }

    @Override
    public Set<String> getSupportedOptions() {
        return Set.of(PROVIDER_OPTION, LockOptions.FILE, LockOptions.MODE, LockOptions.BASE, ExportSession.OPTION);
    }

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        compiled.add(round);
        int before = messages.size();
        if (lock == null) {
            output = new ClassOutput(processingEnv, ProviderProcessor.class);
            index = new MessageIndex(processingEnv, output);
            messages.addAll(StaleCodecs.find(processingEnv, compiled, output));
            lock = new LockSession(processingEnv, compiled, reporter);
            export = new ExportSession(processingEnv, compiled, reporter);
        }
        lock.add(round);
        export.add(round);
        MessageAnnotations.ALL.stream()
                .flatMap(annotation -> round.getElementsAnnotatedWith(annotation).stream())
                .map(Element::toString)
                // Records in compact source files cannot be looked up by name; CodecProcessor reports them.
                .filter(name -> elements().getTypeElement(name) != null)
                .forEach(messages::add);
        // New messages may bring more with the next round, and codecs written in this one are seen in the next. What is
        // written in the round after that is still compiled by javac, in the last it is not. A message that comes later
        // yet gets a provider beside the first.
        boolean isSettled = messages.size() == before && messages.size() > listed.size();
        if (isSettled && reporter.isClean() && !round.processingOver()) {
            List<ListedMessage> found = readMessages();
            if (found.stream().noneMatch(ListedMessage::isPending)) {
                writeProvider(found.stream().filter(ListedMessage::isComplete).toList());
                listed.addAll(messages);
            }
        }
        if (round.processingOver()) {
            finish(round.errorRaised());
            export.finish(round.errorRaised());
        }
        return isClosing() && !OtherProcessors.exist();
    }

    /** Whether users name the processors with {@code -processor}, as they could before there was a ClosingProcessor. */
    private boolean isClosing() {
        return !OpeningProcessor.hasOpened(processingEnv);
    }

    private List<ListedMessage> readMessages() {
        return messages.stream()
                .map(name ->
                        ListedMessage.read(processingEnv, compiled, elements().getTypeElement(name)))
                .toList();
    }

    /** Lists those of the messages that no provider has. */
    private void writeProvider(List<ListedMessage> complete) {
        Diagnostics diagnostics = new Diagnostics();
        DistinctKeys.check(complete, diagnostics);
        ResponseVersionsCheck.check(
                complete.stream().map(ListedMessage::declaration).toList(), diagnostics);
        List<ListedMessage> earlier = earlier(complete);
        lock.check(complete, earlier, output, diagnostics);
        export.check(complete, earlier, output, diagnostics);
        print(diagnostics);
        List<ListedMessage> added = complete.stream()
                .filter(message -> !listed.contains(message.type().toString()))
                .toList();
        if (added.isEmpty() || !reporter.isClean()) {
            return;
        }
        List<ListedMessage> all = providers.isEmpty() ? sorted(added, earlier) : added;
        List<MessageModel> models = all.stream().map(ListedMessage::model).toList();
        Element[] origins = all.stream().map(ListedMessage::type).toArray(Element[]::new);
        providerName(all.get(0), added.get(0)).ifPresent(provider -> {
            new SourceWriter(processingEnv, ProviderProcessor.class, reporter)
                    .write(provider, ProviderEmitter.emit(provider, models), origins);
            providers.add(provider);
            all.forEach(message -> provided.add(message.type().toString()));
        });
    }

    /** Returns the messages that are in the folder and not in this compilation, unless their API key has moved. */
    private List<ListedMessage> earlier(List<ListedMessage> current) {
        return index.others(compiled).stream()
                .filter(type -> !messages.contains(type.toString()))
                .map(type -> ListedMessage.read(processingEnv, compiled, type))
                .filter(other -> other.isComplete() && !DistinctKeys.isTaken(other, current))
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
                lock.check(found, earlier(found), output, diagnostics);
                print(diagnostics);
            }
        }
        lock.finish(isBroken);
        if (!providers.isEmpty()) {
            List<TypeElement> types =
                    provided.stream().map(elements()::getTypeElement).toList();
            String lines = providers.stream()
                    .map(provider -> provider.reflectionName() + "\n")
                    .collect(Collectors.joining());
            output.write(ClassOutput.SERVICE, lines, types.toArray(Element[]::new));
            index.write(types);
            // Not before: looking at a module's services makes javac resolve them, and the provider must exist.
            requireProvides(types.get(0));
        }
    }

    private void print(Diagnostics diagnostics) {
        reporter.print(diagnostics, processingEnv.getMessager());
    }

    private Optional<ClassName> providerName(ListedMessage first, ListedMessage compiledHere) {
        String named = processingEnv.getOptions().get(PROVIDER_OPTION);
        ClassName standard = standardName(first.model().body().generatedName("CodecProvider"));
        if (named == null || !providers.isEmpty() || output.isElsewhere(named, compiled)) {
            return Optional.of(standard);
        }
        Diagnostics diagnostics = new Diagnostics();
        if (SourceVersion.isName(named)) {
            int dot = named.lastIndexOf('.');
            ClassName provider = ClassName.get(dot < 0 ? "" : named.substring(0, dot), named.substring(dot + 1));
            // A message without a package is the first by name, and no class in a package can refer to it.
            if (dot < 0 || !standard.packageName().isEmpty()) {
                return Optional.of(provider);
            }
            diagnostics.report(
                    SourceAnchor.at(first.type()),
                    Problem.PROVIDER_PACKAGE,
                    first.type().getSimpleName(),
                    named,
                    provider.simpleName());
        } else {
            diagnostics.report(
                    SourceAnchor.at(compiledHere.type()), Problem.PROVIDER_NAME, named, standard.canonicalName());
        }
        print(diagnostics);
        return Optional.empty();
    }

    /** The name, or a longer one where a message has it. */
    private ClassName standardName(ClassName name) {
        TypeElement taken = elements().getTypeElement(name.canonicalName());
        boolean isMessage = taken != null && MessageAnnotations.isMessage(taken);
        return isMessage ? standardName(name.peerClass(name.simpleName() + "CodecProvider")) : name;
    }

    /** A module has to name its provider; the module that tests are patched into is that of the main sources. */
    private void requireProvides(TypeElement message) {
        if (!output.isOfTests()) {
            Diagnostics diagnostics = new Diagnostics();
            providers.forEach(provider -> ModuleServices.check(elements().getModuleOf(message), provider, diagnostics));
            print(diagnostics);
        }
    }

    private Elements elements() {
        return processingEnv.getElementUtils();
    }
}
