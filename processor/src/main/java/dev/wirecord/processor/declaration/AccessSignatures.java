package dev.wirecord.processor.declaration;

import dev.wirecord.processor.model.ClassAccess;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.Elements;

/**
 * Lists the members through which a codec accesses classes other than records. Their signatures can change the codec's class
 * file without changing its source, as when a setter gains a return type.
 */
public final class AccessSignatures {

    private AccessSignatures() {}

    /** Returns the sorted signatures, including those of overloads. */
    public static Set<String> of(MessageModel message, Elements elements) {
        Set<String> signatures = new TreeSet<>();
        for (StructModel struct : message.structs()) {
            if (struct.access() instanceof ClassAccess access) {
                struct.declaringClasses().stream()
                        .map(name -> elements.getTypeElement(name.canonicalName()))
                        .filter(Objects::nonNull)
                        .flatMap(type -> type.getEnclosedElements().stream())
                        .filter(member -> !member.getModifiers().contains(Modifier.PRIVATE))
                        .filter(isUsedBy(access))
                        .forEach(member -> signatures.add(struct.className() + "." + signature(member)));
            }
        }
        return signatures;
    }

    private static Predicate<Element> isUsedBy(ClassAccess access) {
        Set<String> names = new HashSet<>(access.getters().values());
        names.addAll(access.parameters());
        access.writes().values().forEach(write -> names.add(write.member()));
        if (access.factory() != null) {
            names.add(access.factory());
        }
        return member -> member.getKind() == ElementKind.CONSTRUCTOR
                ? ((ExecutableElement) member).getParameters().size()
                        == access.parameters().size()
                : names.contains(member.getSimpleName().toString());
    }

    private static String signature(Element member) {
        if (!(member instanceof ExecutableElement method)) {
            return member.getSimpleName() + ":" + TypeNames.qualified(member.asType());
        }
        List<String> parameters = method.getParameters().stream()
                .map(parameter -> TypeNames.qualified(parameter.asType()))
                .toList();
        return method.getKind() == ElementKind.CONSTRUCTOR
                ? "new" + parameters
                : method.getSimpleName() + ":" + parameters + TypeNames.qualified(method.getReturnType());
    }
}
