package dev.wirecord.processor.provider;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.processor.compilation.ClassOutput;
import dev.wirecord.processor.compilation.Compilation;
import dev.wirecord.processor.compilation.CompiledTypes;
import dev.wirecord.processor.compilation.ListedMessage;
import dev.wirecord.processor.compilation.Options;
import dev.wirecord.processor.compiler.EclipseWorkspace;
import dev.wirecord.processor.declaration.MessageAnnotations;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.EclipseErrors;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.emit.ProviderEmitter;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.source.SourceWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.StandardLocation;

/**
 * Names and writes the providers of one compilation, and their service file.
 *
 * <p>In an {@link EclipseWorkspace} the providers have no origins. They then outlast a deleted message, whose missing codec makes
 * the IDE compile the provider again, and so run the processor.
 */
public final class ProviderWriter {

    private static final String SUFFIX = "CodecProvider";

    private final Compilation compilation;
    private final ProcessingEnvironment environment;
    private final Elements elements;
    private final CompiledTypes compiled;
    private final ClassOutput output;
    private final Reporter reporter;
    private final SourceWriter writer;
    private final boolean isWorkspace;
    private final List<ClassName> written = new ArrayList<>();
    private boolean isChanged;

    public ProviderWriter(Compilation compilation, Reporter reporter) {
        this.compilation = compilation;
        this.environment = compilation.environment();
        this.elements = environment.getElementUtils();
        this.compiled = compilation.compiled();
        this.output = compilation.output();
        this.reporter = reporter;
        this.writer = new SourceWriter(compilation, reporter);
        this.isWorkspace = EclipseWorkspace.builds(environment);
    }

    /** Returns the providers that this compilation has written. */
    public List<ClassName> written() {
        return List.copyOf(written);
    }

    /** Returns whether the class file of a written provider is missing or out of date. */
    public boolean isChanged() {
        return isChanged;
    }

    /** Returns the generated providers of the last compilation. */
    public List<ClassName> previous() {
        return output.providers().stream()
                .filter(this::hasSource)
                .map(ProviderWriter::className)
                .toList();
    }

    /**
     * Writes a provider, and returns false if its name is invalid.
     *
     * @param compiledHere gets the error for an invalid name
     */
    public boolean write(List<ListedMessage> messages, TypeElement compiledHere) {
        List<TypeElement> types = messages.stream().map(ListedMessage::type).toList();
        Optional<ClassName> name = name(types.get(0), compiledHere);
        name.ifPresent(provider -> write(
                provider,
                ProviderEmitter.emit(
                        provider, messages.stream().map(ListedMessage::model).toList()),
                types.toArray(Element[]::new)));
        return name.isPresent();
    }

    /**
     * Writes a provider that shows the errors of the compilation, and fails with them when it is loaded.
     *
     * @param messages all messages in the output directory, sorted by name
     * @param root an element of this compilation
     */
    public void writeFailed(List<TypeElement> messages, Element root) {
        ClassName provider = previous().stream()
                .findFirst()
                .or(() -> messages.stream().findFirst().flatMap(first -> name(first, first)))
                .orElseGet(() -> ClassName.get(packageOf(root), "Wirecord" + SUFFIX));
        List<ClassName> accessible = messages.stream()
                .filter(message -> isAccessible(message, provider.packageName()))
                .map(ClassName::get)
                .toList();
        EclipseErrors errors = compilation.errors().eclipse();
        write(provider, ProviderEmitter.emitFailed(provider, errors.all(), errors.withoutPosition(), accessible), root);
    }

    private boolean isAccessible(TypeElement type, String fromPackage) {
        boolean isSamePackage = packageOf(type).equals(fromPackage);
        return (isSamePackage || !packageOf(type).isEmpty())
                && Stream.<Element>iterate(type, TypeElement.class::isInstance, Element::getEnclosingElement)
                        .map(Element::getModifiers)
                        .allMatch(modifiers -> isSamePackage
                                ? !modifiers.contains(Modifier.PRIVATE)
                                : modifiers.contains(Modifier.PUBLIC));
    }

    private String packageOf(Element element) {
        return Optional.ofNullable(elements.getPackageOf(element))
                .map(found -> found.getQualifiedName().toString())
                .orElse("");
    }

    /** Empties the previous providers that have not been written again, because they can refer to deleted codecs. */
    public void emptyObsolete(Element root) {
        previous().stream()
                .filter(provider -> !written.contains(provider))
                .forEach(
                        provider -> writer.writeWithoutOrigins(provider, ProviderEmitter.emitObsolete(provider), root));
    }

    private void write(ClassName provider, TypeSpec.Builder type, Element... origins) {
        if (isWorkspace) {
            writer.writeWithoutOrigins(provider, type, origins[0]);
        } else {
            isChanged |= writer.writeWithHash(provider, type, Set.of(), origins);
        }
        written.add(provider);
    }

    /** Returns whether the compiler knows where the service file of a message belongs, and otherwise reports an error. */
    public boolean checkServiceLocation(TypeElement message) {
        ModuleElement module = elements.getModuleOf(message);
        if (module == null || !output.needsDefaultModule(module)) {
            return true;
        }
        writer.report(message, Problem.PROVIDER_MODULE, module.getQualifiedName());
        return false;
    }

    /** Lists the written providers in the service file. */
    public void writeService() {
        String lines = written.stream()
                .map(provider -> provider.reflectionName() + "\n")
                .collect(Collectors.joining());
        output.write(ClassOutput.SERVICE, lines);
    }

    /** Warns if a message's module does not provide the providers. Tests are patched into the module of the main sources. */
    public void requireProvides(TypeElement message) {
        if (!output.isOfTests()) {
            Diagnostics diagnostics = new Diagnostics();
            written.forEach(provider -> ModuleServices.check(elements.getModuleOf(message), provider, diagnostics));
            reporter.print(diagnostics);
        }
    }

    private Optional<ClassName> name(TypeElement first, TypeElement compiledHere) {
        String named = environment.getOptions().get(Options.PROVIDER);
        ClassName standard = standardName(StructModel.generatedName(ClassName.get(first), SUFFIX));
        if (named == null || !written.isEmpty() || isElsewhere(named)) {
            return Optional.of(standard);
        }
        Diagnostics diagnostics = new Diagnostics();
        if (SourceVersion.isName(named)) {
            ClassName provider = className(named);
            // A message without a package is the first by name, and no class in a package can refer to it.
            if (provider.packageName().isEmpty() || !standard.packageName().isEmpty()) {
                return Optional.of(provider);
            }
            diagnostics.report(
                    SourceAnchor.at(first),
                    Problem.PROVIDER_PACKAGE,
                    first.getSimpleName(),
                    named,
                    provider.simpleName());
        } else {
            diagnostics.report(SourceAnchor.at(compiledHere), Problem.PROVIDER_NAME, named, standard.canonicalName());
        }
        reporter.print(diagnostics);
        return Optional.empty();
    }

    /** Returns whether another compilation owns the provider. An IDE also finds the source of this one's, before it has a class. */
    private boolean isElsewhere(String provider) {
        return !(isWorkspace && hasSource(provider)) && output.isElsewhere(provider, compiled);
    }

    private boolean hasSource(String name) {
        return ClassOutput.lastModified(environment, StandardLocation.SOURCE_OUTPUT, name.replace('.', '/') + ".java")
                > 0;
    }

    private static ClassName className(String topLevelName) {
        int dot = topLevelName.lastIndexOf('.');
        return ClassName.get(dot < 0 ? "" : topLevelName.substring(0, dot), topLevelName.substring(dot + 1));
    }

    /** Returns the name, or a longer one if a message has it. */
    private ClassName standardName(ClassName name) {
        TypeElement taken = elements.getTypeElement(name.canonicalName());
        boolean isMessage = taken != null && MessageAnnotations.isMessage(taken);
        return isMessage ? standardName(name.peerClass(name.simpleName() + SUFFIX)) : name;
    }
}
