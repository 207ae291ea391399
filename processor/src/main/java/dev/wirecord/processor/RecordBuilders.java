package dev.wirecord.processor;

import static java.util.Objects.requireNonNull;

import dev.wirecord.processor.model.StructModel;
import java.util.Set;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Finds out which records have builders. One of another module that nobody annotated may have none, and a class by the
 * builder's name may be its author's own.
 */
final class RecordBuilders {

    private final ProcessingEnvironment environment;
    private final Set<String> written;

    /**
     * Looks at what is there and at what is being written.
     *
     * @param written the records whose builders this compilation writes; javac shows those from the next round on
     */
    RecordBuilders(ProcessingEnvironment environment, Set<String> written) {
        this.environment = environment;
        this.written = written;
    }

    /** Whether there is a builder that starts from such a record. */
    boolean has(StructModel struct) {
        String record = struct.className().canonicalName();
        TypeElement builder = type(struct.generatedName("Builder").canonicalName());
        return builder == null
                ? written.contains(record)
                : ElementFilter.methodsIn(builder.getEnclosedElements()).stream()
                        .anyMatch(method -> isFrom(method, type(record)));
    }

    private boolean isFrom(ExecutableElement method, TypeElement record) {
        return method.getSimpleName().contentEquals("from")
                && method.getModifiers().containsAll(Set.of(Modifier.PUBLIC, Modifier.STATIC))
                && isSame(
                        method.getReturnType(),
                        requireNonNull(method.getEnclosingElement()).asType())
                && method.getParameters().size() == 1
                && isSame(method.getParameters().get(0).asType(), record.asType());
    }

    private boolean isSame(TypeMirror one, TypeMirror other) {
        return environment.getTypeUtils().isSameType(one, other);
    }

    private TypeElement type(String name) {
        return environment.getElementUtils().getTypeElement(name);
    }
}
