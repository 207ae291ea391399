package dev.wirecord.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A type and its members, a line each, as a program sees them. Names leave out {@code dev.wirecord}, {@code java.lang} and
 * {@code java.util}.
 */
final class Members {

    /** Every object has these. */
    private static final Set<String> OF_ALL = Set.of("equals", "hashCode", "toString");

    private static final Set<String> OF_ENUMS = Set.of("values", "valueOf");

    private Members() {}

    /** The line that opens the block of a type. */
    static String header(Class<?> type) {
        String kind = type.isAnnotation()
                ? "annotation"
                : type.isInterface() ? "interface" : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
        boolean isPlainClass = kind.equals("class");
        return words(
                type.isSealed() ? "sealed" : "",
                isPlainClass && Modifier.isAbstract(type.getModifiers()) ? "abstract" : "",
                isPlainClass && Modifier.isFinal(type.getModifiers()) ? "final" : "",
                kind,
                name(type) + parameters(type.getTypeParameters()));
    }

    /** Everything in the type that a program can name, inherited members included. */
    static Set<String> of(Class<?> type) {
        return of(type, lineage(type));
    }

    private static Set<String> of(Class<?> type, List<Class<?>> owners) {
        Set<String> lines = new TreeSet<>();
        supertypes(type).forEach(lines::add);
        if (type.isRecord()) {
            lines.add(componentOrder(type));
        }
        if (type.isAnnotation()) {
            for (ElementType target : type.getAnnotation(Target.class).value()) {
                lines.add("on " + target);
            }
        }
        Predicate<Integer> isSeen = modifiers -> Modifier.isPublic(modifiers)
                || (Modifier.isProtected(modifiers) && !Modifier.isFinal(type.getModifiers()));
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isSeen.test(constructor.getModifiers()) && !constructor.isSynthetic()) {
                lines.add(line(constructor, "new"));
            }
        }
        Set<String> overridden = new HashSet<>();
        for (Class<?> owner : owners) {
            for (Field field : owner.getDeclaredFields()) {
                if (isSeen.test(field.getModifiers()) && !field.isSynthetic()) {
                    lines.add(line(field));
                }
            }
            for (Method method : owner.getDeclaredMethods()) {
                boolean isOwn = isSeen.test(method.getModifiers()) && !method.isSynthetic();
                if (isOwn
                        && !OF_ALL.contains(method.getName())
                        && !(type.isEnum() && OF_ENUMS.contains(method.getName()))
                        && overridden.add(method.getName() + Arrays.toString(method.getParameterTypes()))) {
                    lines.add(line(method));
                }
            }
        }
        return lines;
    }

    /**
     * Describes a generated type compactly. A record's components imply its accessors and constructor. Other types omit
     * what they inherit from the runtime, which has its own description, and abbreviate their own name as {@code this}.
     */
    static Set<String> ofGenerated(Class<?> type) {
        Set<String> lines = new TreeSet<>();
        if (type.isRecord()) {
            supertypes(type).forEach(lines::add);
            lines.add(componentOrder(type));
            for (RecordComponent component : type.getRecordComponents()) {
                lines.add(name(component.getGenericType()) + " " + component.getName());
            }
        } else {
            of(type, List.of(type)).forEach(line -> lines.add(line.replace(name(type) + " ", "this ")));
        }
        return lines;
    }

    /** Lists the names in order, because swapping two components of one type changes no signature. */
    private static String componentOrder(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getName)
                .collect(Collectors.joining(", ", "components(", ")"));
    }

    private static Stream<String> supertypes(Class<?> type) {
        Type superclass = type.getGenericSuperclass();
        boolean isTold = superclass != null && !type.isRecord() && !type.isEnum() && superclass != Object.class;
        return Stream.concat(
                isTold ? Stream.of("extends " + name(superclass)) : Stream.empty(),
                type.isAnnotation()
                        ? Stream.empty()
                        : Arrays.stream(type.getGenericInterfaces()).map(each -> "implements " + name(each)));
    }

    /** The type and all of our own that it inherits from, nearest first. */
    private static List<Class<?>> lineage(Class<?> type) {
        List<Class<?>> lineage = new ArrayList<>();
        if (type != null && type.getName().startsWith("dev.wirecord.")) {
            lineage.add(type);
            lineage.addAll(lineage(type.getSuperclass()));
            for (Class<?> each : type.getInterfaces()) {
                lineage.addAll(lineage(each));
            }
        }
        return lineage;
    }

    private static String line(Field field) {
        int modifiers = field.getModifiers();
        if (field.isEnumConstant()) {
            return field.getName();
        }
        return words(
                Modifier.isProtected(modifiers) ? "protected" : "",
                Modifier.isFinal(modifiers) ? "final" : "",
                Modifier.isStatic(modifiers) ? "static" : "",
                name(field.getGenericType()),
                field.getName() + constant(field));
    }

    /** The value that javac copies into programs. */
    private static String constant(Field field) {
        boolean isConstant = Modifier.isStatic(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
        try {
            return isConstant ? " = " + field.get(null) : "";
        } catch (IllegalAccessException e) {
            return "";
        }
    }

    private static String line(Method method) {
        int modifiers = method.getModifiers();
        boolean isStatic = Modifier.isStatic(modifiers);
        String defaultValue = method.getDefaultValue() == null ? "" : " default " + text(method.getDefaultValue());
        return words(
                Modifier.isProtected(modifiers) ? "protected" : "",
                Modifier.isAbstract(modifiers) && !method.getDeclaringClass().isAnnotation() ? "abstract" : "",
                Modifier.isFinal(modifiers) && !isStatic ? "final" : "",
                isStatic ? "static" : "",
                parameters(method.getTypeParameters()).strip(),
                name(method.getGenericReturnType()),
                signature(method, method.getName()) + defaultValue);
    }

    private static String line(Constructor<?> constructor, String name) {
        return words(Modifier.isProtected(constructor.getModifiers()) ? "protected" : "", signature(constructor, name));
    }

    private static String signature(Executable executable, String name) {
        String parameters = Arrays.stream(executable.getGenericParameterTypes())
                .map(Members::name)
                .collect(Collectors.joining(", ", "(", ")"));
        String checked = Arrays.stream(executable.getExceptionTypes())
                .filter(thrown -> !RuntimeException.class.isAssignableFrom(thrown))
                .map(Members::name)
                .collect(Collectors.joining(", "));
        return name
                + (executable.isVarArgs() ? parameters.replace("[])", "...)") : parameters)
                + (checked.isEmpty() ? "" : " throws " + checked);
    }

    private static String text(Object value) {
        return value instanceof Object[] values
                ? Arrays.toString(values)
                : value instanceof String text ? '"' + text + '"' : value.toString();
    }

    private static String parameters(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Arrays.stream(variables)
                        .map(variable -> variable.getBounds()[0] == Object.class
                                ? variable.getName()
                                : variable.getName() + " extends " + name(variable.getBounds()[0]))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private static String name(Type type) {
        return type.getTypeName()
                .replaceAll("\\bjava\\.(?:lang|util)\\.(?=[A-Z])|\\bdev\\.wirecord\\.", "")
                .replace('$', '.');
    }

    private static String words(String... words) {
        return Arrays.stream(words).filter(word -> !word.isEmpty()).collect(Collectors.joining(" "));
    }
}
