package dev.wirecord.flink;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rejects a key whose implicit {@code hashCode} includes the identity hash code of a singleton, such as an enum constant or a
 * {@code Currency}. Samples cannot show that, because such hash codes agree within one JVM.
 */
final class SingletonKeys {

    private final Class<?> key;
    private final Set<Class<?>> seen = new HashSet<>();

    private SingletonKeys(Class<?> key) {
        this.key = key;
    }

    /** Fails with the method to declare, if the hash codes of a key differ in each JVM. */
    static void reject(Class<?> key) {
        hashedClasses(key).forEach(new SingletonKeys(key)::check);
    }

    private void check(Class<?> type) {
        if (!type.isRecord() || !seen.add(type) || !hasGeneratedHashCode(type)) {
            return;
        }
        // Inner records come first, because a method that is declared in this one would hide them from this check.
        for (RecordComponent component : type.getRecordComponents()) {
            hashedClasses(component.getGenericType()).forEach(this::check);
        }
        for (RecordComponent component : type.getRecordComponents()) {
            singletonIn(component).ifPresent(singleton -> {
                throw new IllegalStateException(key.getName() + " is a keyBy key, but " + type.getSimpleName() + "."
                        + component.getName() + " has the hash code of " + singleton.getName()
                        + ", which differs in each JVM, so a restored job would not find its state. Declare this method in "
                        + type.getSimpleName() + ": " + stableHashCode(type));
            });
        }
    }

    /** Returns the classes whose {@code hashCode} a value of a type calls, through collections, optionals and sealed interfaces. */
    private static Stream<Class<?>> hashedClasses(Type type) {
        return switch (type) {
            // Another generic class, such as OpenEnum, decides itself what it hashes.
            case ParameterizedType generic
            when generic.getRawType().getTypeName().startsWith("java.util.") ->
                Arrays.stream(generic.getActualTypeArguments()).flatMap(SingletonKeys::hashedClasses);
            case Class<?> union
            when union.isInterface() && union.isSealed() ->
                Arrays.stream(union.getPermittedSubclasses()).flatMap(SingletonKeys::hashedClasses);
            case Class<?> single -> Stream.of(single);
            default -> Stream.empty();
        };
    }

    private static Optional<Class<?>> singletonIn(RecordComponent component) {
        return hashedClasses(component.getGenericType())
                .filter(type ->
                        type.isEnum() || (Modifier.isFinal(type.getModifiers()) && KeyHash.hasIdentityHashCode(type)))
                .findFirst();
    }

    /** Returns the source of a method that hashes a singleton by its name, and omits a component that has no such name. */
    private static String stableHashCode(Class<?> record) {
        List<String> inputs = new ArrayList<>();
        for (RecordComponent component : record.getRecordComponents()) {
            String name = component.getName();
            if (component.getType().isEnum()) {
                inputs.add(name + " == null ? null : " + name + ".name()");
            } else if (component.getType() == Currency.class) {
                inputs.add(name + " == null ? null : " + name + ".getCurrencyCode()");
            } else if (singletonIn(component).isEmpty()) {
                inputs.add(name);
            }
        }
        return "@Override public int hashCode() { return java.util.Objects.hash(" + String.join(", ", inputs) + "); }";
    }

    /** Reads the class file, because reflection cannot tell the implicit method from a declared one that is final. */
    private static boolean hasGeneratedHashCode(Class<?> record) {
        if (!KeyHash.hasImplicitHashCode(record)) {
            return false;
        }
        try (InputStream file =
                record.getResourceAsStream("/" + record.getName().replace('.', '/') + ".class")) {
            return file == null
                    || ClassFile.of().parse(file.readAllBytes()).methods().stream()
                            .filter(method -> method.methodName().equalsString("hashCode"))
                            .flatMap(method -> method.code().stream())
                            .flatMap(CodeModel::elementStream)
                            .anyMatch(code -> code instanceof InvokeDynamicInstruction call
                                    && call.name().equalsString("hashCode"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
