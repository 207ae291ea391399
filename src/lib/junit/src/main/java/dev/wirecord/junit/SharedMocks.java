package dev.wirecord.junit;

import dev.wirecord.net.MockBroker;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds a mock that the test has obtained elsewhere, such as from a Spring context. */
final class SharedMocks {

    private static final String SPRING = "org.springframework.";

    /** The package of Spring's nullness annotations, which do not request injection. */
    private static final String SPRING_NULLNESS = SPRING + "lang.";

    private SharedMocks() {}

    /** Returns whether {@link MockBrokerExtension} injects a mock into the test or one of its lifecycle methods. */
    static boolean usesInjectedMock(ExtensionContext context) {
        List<Method> methods = new ArrayList<>(List.of(context.getRequiredTestMethod()));
        for (Object instance : context.getRequiredTestInstances().getAllInstances()) {
            for (Class<? extends Annotation> phase : List.of(BeforeEach.class, AfterEach.class)) {
                methods.addAll(AnnotationSupport.findAnnotatedMethods(
                        instance.getClass(), phase, HierarchyTraversalMode.TOP_DOWN));
            }
        }
        return methods.stream()
                .flatMap(method -> Arrays.stream(method.getParameters()))
                .anyMatch(parameter -> parameter.getType() == MockBroker.class && !isResolvedBySpring(parameter));
    }

    /** Returns whether Spring resolves a parameter. JUnit rejects a parameter that several resolvers support. */
    static boolean isResolvedBySpring(Parameter parameter) {
        return hasSpringAnnotation(parameter)
                || (parameter.getDeclaringExecutable() instanceof Constructor<?> constructor
                        && (hasSpringAnnotation(constructor) || hasSpringAnnotation(constructor.getDeclaringClass())));
    }

    /** Returns whether an element has one of Spring's annotations, directly or as a meta-annotation. */
    static boolean hasSpringAnnotation(AnnotatedElement element) {
        return Arrays.stream(element.getAnnotations())
                .flatMap(annotation -> Stream.concat(
                        Stream.of(annotation),
                        Arrays.stream(annotation.annotationType().getAnnotations())))
                .map(annotation -> annotation.annotationType().getName())
                .anyMatch(name -> name.startsWith(SPRING) && !name.startsWith(SPRING_NULLNESS));
    }

    /**
     * Returns the mock among a method's arguments.
     *
     * @throws ExtensionConfigurationException if there are several
     */
    static Optional<MockBroker> inArguments(List<?> arguments) {
        return only(arguments.stream(), "parameters");
    }

    /**
     * Returns the mock in the fields of the test instance and its enclosing instances.
     *
     * @throws ExtensionConfigurationException if there are several
     */
    static Optional<MockBroker> inFields(ExtensionContext context) {
        return only(
                context.getRequiredTestInstances().getAllInstances().stream()
                        .flatMap(instance -> mockFields(instance).stream()
                                .flatMap(field ->
                                        ReflectionSupport.tryToReadFieldValue(field, instance).toOptional().stream())),
                "fields");
    }

    /** Returns whether the test instance or an enclosing instance declares a field for a mock. */
    static boolean hasField(ExtensionContext context) {
        return context.getRequiredTestInstances().getAllInstances().stream()
                .anyMatch(instance -> !mockFields(instance).isEmpty());
    }

    private static List<Field> mockFields(Object instance) {
        return ReflectionSupport.findFields(
                instance.getClass(), field -> field.getType() == MockBroker.class, HierarchyTraversalMode.TOP_DOWN);
    }

    private static Optional<MockBroker> only(Stream<?> values, String place) {
        List<MockBroker> mocks = values.filter(MockBroker.class::isInstance)
                .map(MockBroker.class::cast)
                .distinct()
                .toList();
        if (mocks.size() > 1) {
            throw new ExtensionConfigurationException("@FaultSweep injects faults into one MockBroker, but the test's "
                    + place + " have " + mocks.size() + ". Keep the others in fields of type ScriptedBroker");
        }
        return mocks.stream().findFirst();
    }
}
