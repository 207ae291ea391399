package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import dev.wirecord.processor.model.ClassAccess;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The private methods with which one generated class creates instances of classes other than records. */
final class Factories {

    /** The factories of a generated class that creates only records. */
    static final Factories NONE = ofDefaults(List.of(), List.of());

    private record Entry(ClassMethods methods, String factory, String fallback) {}

    private final Map<ClassName, Entry> classes = new LinkedHashMap<>();
    private final BiFunction<FieldModel, CodeBlock, CodeBlock> isSet;

    /**
     * Names the methods for the classes among {@code structs}.
     *
     * @param reserved the names of the generated class's other methods
     * @param isSet emits the condition that a value is not its field's default
     */
    Factories(
            Collection<StructModel> structs,
            Collection<String> reserved,
            BiFunction<FieldModel, CodeBlock, CodeBlock> isSet) {
        this.isSet = isSet;
        UniqueNames scope = new UniqueNames(reserved, "Instance");
        for (StructModel struct : structs) {
            if (struct.access() instanceof ClassAccess access) {
                String name = struct.schema().name();
                classes.put(
                        struct.className(),
                        new Entry(
                                new ClassMethods(struct, access),
                                scope.claim("new" + name),
                                scope.claim("restore" + name)));
            }
        }
    }

    /** Returns factories that are called only with the defaults of the fields. */
    static Factories ofDefaults(Collection<StructModel> structs, Collection<String> reserved) {
        return new Factories(structs, reserved, (field, value) -> CodeBlock.of("false"));
    }

    /** Returns the name of the method that takes all components of a class, and returns an instance. */
    String factoryName(StructModel struct) {
        return Objects.requireNonNull(classes.get(struct.className())).factory();
    }

    /** Returns the name of the method that the factory calls if a setter has thrown or has changed another field. */
    String fallbackName(StructModel struct) {
        return Objects.requireNonNull(classes.get(struct.className())).fallback();
    }

    /** Returns the names that other methods must avoid. */
    Stream<String> names() {
        return classes.values().stream().flatMap(each -> Stream.of(each.factory(), each.fallback()));
    }

    /** Returns the condition that a value is not its field's default. */
    CodeBlock isSet(FieldModel field, CodeBlock value) {
        return isSet.apply(field, value);
    }

    List<MethodSpec> methods() {
        return classes.values().stream()
                .flatMap(each -> each.methods().factories(this).stream())
                .toList();
    }
}
