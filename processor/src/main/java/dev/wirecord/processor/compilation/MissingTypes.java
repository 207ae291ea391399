package dev.wirecord.processor.compilation;

import dev.wirecord.processor.compiler.JavacEnvironment;
import dev.wirecord.processor.compiler.JavacOutcome;
import dev.wirecord.processor.declaration.Unresolved;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/**
 * Reports the messages that still wait for a type in the last round. The compiler reports a missing type only where a source
 * file names it, so without this a type that only a class file names would silently leave the module without codecs.
 */
public final class MissingTypes {

    private final CompiledTypes compiled;
    private final Reporter reporter;
    private final Diagnostics diagnostics = new Diagnostics();
    private @Nullable JavacOutcome outcome;

    public MissingTypes(Compilation compilation, Reporter reporter) {
        this.compiled = compilation.compiled();
        this.reporter = reporter;
        // A method reference would load javac's API under other compilers too.
        JavacEnvironment.unwrap(compilation.environment()).ifPresent(javac -> outcome = JavacOutcome.listen(javac));
    }

    /** Adds what a message is waiting for, except what the compiler reports itself. */
    public void add(TypeElement message, List<Unresolved> unresolved) {
        for (Unresolved each : unresolved) {
            if (!compiled.has(each.owner())) {
                List<Element> path = Stream.concat(each.path().stream(), Stream.of(each.owner()))
                        .toList();
                report(message, each.name(), path, diagnostics);
            }
        }
    }

    /** Reports a type that a message needs through the fields in {@code path}. */
    static void report(Element message, String type, List<Element> path, Diagnostics diagnostics) {
        Element last = path.isEmpty() ? message : path.get(path.size() - 1);
        // The name of a field includes that of its struct.
        String user = Stream.concat(path.stream().filter(each -> !(each instanceof TypeElement)), Stream.of(last))
                .distinct()
                .map(MissingTypes::name)
                .collect(Collectors.joining(" -> "));
        diagnostics.report(SourceAnchor.at(message), Problem.MISSING_TYPE, message.getSimpleName(), type, user);
    }

    private static String name(Element element) {
        return element.getEnclosingElement() instanceof TypeElement owner && !(element instanceof TypeElement)
                ? owner.getSimpleName() + "." + element.getSimpleName()
                : element.getSimpleName().toString();
    }

    /** Prints the errors. With {@code -proc:only} there are none, because such a run may lack dependencies on purpose. */
    public void finish() {
        Runnable print = () -> reporter.print(diagnostics);
        if (outcome == null) {
            print.run();
        } else if (!diagnostics.isClean()) {
            outcome.failUnlessProcessingOnly(print);
        }
    }
}
