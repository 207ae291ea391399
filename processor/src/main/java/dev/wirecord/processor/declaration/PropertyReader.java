package dev.wirecord.processor.declaration;

import com.palantir.javapoet.TypeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

/** Matches the accessors and creator parameters of a record or class to its fields, by name. */
final class PropertyReader {

    /** The name of a method, and its number of parameters. */
    private record Signature(String name, int arity) {}

    private final ClassHierarchy hierarchy;
    private final JsonNaming naming;
    private final JsonBundles bundles;
    private final Map<Signature, List<ExecutableElement>> methods = new HashMap<>();
    private final Map<Signature, List<VariableElement>> claims = new HashMap<>();
    private final Map<String, List<VariableElement>> parameters = new HashMap<>();

    private PropertyReader(TypeElement type, JsonBundles bundles) {
        this.bundles = bundles;
        hierarchy = ClassHierarchy.of(type);
        naming = new JsonNaming(type);
        for (TypeElement each : ClassHierarchy.withSupertypes(type).toList()) {
            for (ExecutableElement method : ElementFilter.methodsIn(each.getEnclosedElements())) {
                add(methods, new Signature(name(method), method.getParameters().size()), method);
            }
        }
        for (TypeElement each : hierarchy.classes()) {
            for (VariableElement field : ElementFilter.fieldsIn(each.getEnclosedElements())) {
                signatures(field).forEach(signature -> add(claims, signature, field));
            }
        }
        ClassHierarchy.creators(type)
                .forEach(creator -> creator.getParameters().forEach(each -> add(parameters, name(each), each)));
    }

    /** Returns the properties of a type by their fields, including inherited and transient ones. */
    static Map<Element, Property> read(TypeElement type, JsonBundles bundles) {
        PropertyReader reader = new PropertyReader(type, bundles);
        Map<Element, Property> properties = new LinkedHashMap<>();
        reader.hierarchy.fields().forEach(field -> properties.put(field, reader.property(field)));
        return properties;
    }

    private Property property(VariableElement field) {
        List<Element> members = new ArrayList<>(List.of(field));
        members.addAll(parameters.getOrDefault(name(field), List.of()));
        List<ExecutableElement> getters = new ArrayList<>();
        List<ExecutableElement> setters = new ArrayList<>();
        List<VariableElement> rivals = new ArrayList<>();
        for (Signature signature : signatures(field).toList()) {
            List<ExecutableElement> named = methods.getOrDefault(signature, List.of());
            List<VariableElement> claiming = Objects.requireNonNull(claims.get(signature));
            // If both `active` and `isActive` exist, an accessor belongs to the shorter name. Stored values depend on
            // the order: annotations yield to the type's own fields, and calls yield to instance fields.
            List<VariableElement> shorter = claiming.stream()
                    .filter(other -> name(other).length() < name(field).length())
                    .toList();
            if (shorter.stream().noneMatch(other -> hierarchy.type().equals(other.getEnclosingElement()))) {
                members.addAll(named);
            }
            if (shorter.stream().noneMatch(hierarchy::declares)) {
                Stream<ExecutableElement> inherited = named.stream().filter(hierarchy::declares);
                if (signature.arity() == 0) {
                    inherited.findFirst().ifPresent(getters::add);
                } else {
                    inherited.forEach(setters::add);
                }
                claiming.stream()
                        .filter(other -> hierarchy.declares(other)
                                && name(other).length() == name(field).length())
                        .filter(other -> !name(other).equals(name(field)))
                        .forEach(rivals::add);
            }
        }
        List<String> jsonNames =
                naming.properties(members, JsonNaming.beanGetter(members).orElse(null));
        return new Property(
                field,
                getters,
                setters,
                rivals,
                members,
                storedName(field, members),
                naming.property(members, bundles),
                jsonNames,
                JsonAnnotations.all(members, "JsonAlias")
                        .flatMap(alias -> JsonAnnotations.texts(alias, "value").stream())
                        .distinct()
                        .toList(),
                JsonOmission.of(bundles, hierarchy, members, jsonNames).orElse(null));
    }

    /** Derives the name that decides the tag. It is part of the stored format, so it must never change. */
    private static String storedName(VariableElement field, List<Element> members) {
        List<String> annotated = JsonNaming.annotated(members);
        if (!annotated.isEmpty()) {
            return TypeNames.fromJson(annotated.get(0));
        }
        String name = name(field);
        boolean isBoolean =
                TypeNames.of(field.asType()).withoutAnnotations().box().equals(TypeName.BOOLEAN.box());
        return TypeNames.fieldName(isBoolean && name.matches("is\\p{Lu}.*") ? name.substring("is".length()) : name);
    }

    private static Stream<Signature> signatures(VariableElement field) {
        return Stream.concat(
                BeanNames.getters(field).stream().map(name -> new Signature(name, 0)),
                BeanNames.setters(field).stream().map(name -> new Signature(name, 1)));
    }

    private static <K, V> void add(Map<K, List<V>> index, K key, V value) {
        index.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
    }

    private static String name(Element element) {
        return element.getSimpleName().toString();
    }
}
