package dev.wirecord.processor;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.processor.compilation.Compilation;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;

/** Prints one note for a module whose records have {@code @KafkaField}, but which has no message, event or struct. */
final class MissingMessageCheck {

    private final Compilation compilation;
    private final Reporter reporter;

    // Sorted, so that the note is at an outer record and does not depend on the order of the sources.
    private final Set<String> records = new TreeSet<>();
    private boolean hasDeclaration;

    MissingMessageCheck(Compilation compilation, Reporter reporter) {
        this.compilation = compilation;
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
                || compilation.output().isOfTests()
                || !compilation.index().others().isEmpty()) {
            return;
        }
        Diagnostics diagnostics = new Diagnostics();
        records.stream()
                .map(compilation.environment().getElementUtils()::getTypeElement)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(record -> diagnostics.report(
                        SourceAnchor.at(record), Problem.FIELD_WITHOUT_MESSAGE, record.getSimpleName()));
        reporter.print(diagnostics);
        // Eclipse's builder uses one processor for several compilations.
        records.clear();
    }
}
