package dev.wirecord.processor.companion;

import static java.util.Objects.requireNonNull;

import dev.wirecord.processor.model.StructModel;
import java.util.Set;
import java.util.stream.Stream;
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

    /** Returns whether code in the package can start a builder from such a record. */
    boolean has(StructModel struct, String packageName) {
        String record = struct.className().canonicalName();
        if (written.contains(record)) {
            return true;
        }
        TypeElement builder = type(struct.generatedName("Builder").canonicalName());
        return builder != null
                && (builder.getModifiers().contains(Modifier.PUBLIC)
                        || struct.className().packageName().equals(packageName))
                && ElementFilter.methodsIn(builder.getEnclosedElements()).stream()
                        .anyMatch(method -> isFrom(method, type(record)));
    }

    private boolean isUnchecked(TypeMirror thrown) {
        return Stream.of(RuntimeException.class, Error.class)
                .anyMatch(root -> environment
                        .getTypeUtils()
                        .isSubtype(thrown, type(root.getName()).asType()));
    }

    private boolean isFrom(ExecutableElement method, TypeElement record) {
        return method.getSimpleName().contentEquals("from")
                && method.getModifiers().containsAll(Set.of(Modifier.PUBLIC, Modifier.STATIC))
                && isSame(
                        method.getReturnType(),
                        requireNonNull(method.getEnclosingElement()).asType())
                && method.getThrownTypes().stream().allMatch(this::isUnchecked)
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
