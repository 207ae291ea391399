package dev.wirecord.processor;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.processor.compilation.CompiledTypes;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.incremental.ClassOutput;
import dev.wirecord.processor.incremental.MessageIndex;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;

/** Prints one note for a module whose records have {@code @KafkaField}, but which has no message, event or struct. */
final class MissingMessageCheck {

    private final ProcessingEnvironment environment;
    private final CompiledTypes compiled;
    private final ClassOutput output;
    private final Reporter reporter;

    // Sorted, so that the note is at an outer record and does not depend on the order of the sources.
    private final Set<String> records = new TreeSet<>();
    private boolean hasDeclaration;

    MissingMessageCheck(
            ProcessingEnvironment environment, CompiledTypes compiled, ClassOutput output, Reporter reporter) {
        this.environment = environment;
        this.compiled = compiled;
        this.output = output;
        this.reporter = reporter;
    }

    /** Adds the records of a round, given the names of its messages, events and structs. */
    void add(RoundEnvironment round, Set<String> declarations) {
        hasDeclaration |= !declarations.isEmpty();
        if (hasDeclaration) {
            return;
        }
        for (Element field : round.getElementsAnnotatedWith(KafkaField.class)) {
            Element owner = field.getEnclosingElement();
            if (owner != null
                    && owner.getKind() == ElementKind.RECORD
                    && !SourceAnchor.at(field).isMeant()) {
                records.add(owner.toString());
            }
        }
    }

    /** Prints the note. Only the last round can, because another processor may still generate a message. */
    void finish() {
        // The module's messages may be in its main sources, or in an earlier incremental compilation.
        if (hasDeclaration
                || records.isEmpty()
                || output.isOfTests()
                || !new MessageIndex(environment, output).others(compiled).isEmpty()) {
            return;
        }
        Diagnostics diagnostics = new Diagnostics();
        records.stream()
                .map(environment.getElementUtils()::getTypeElement)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(record -> diagnostics.report(
                        SourceAnchor.at(record), Problem.FIELD_WITHOUT_MESSAGE, record.getSimpleName()));
        reporter.print(diagnostics, environment.getMessager());
        // Eclipse's builder uses one processor for several compilations.
        records.clear();
    }
}
