package dev.wirecord.processor.declaration;

import dev.wirecord.processor.model.ClassAccess.JsonNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import org.jspecify.annotations.Nullable;

/** Finds the names that Jackson gives a class and its properties. */
final class JsonNaming {

    private static final Pattern GETTER = Pattern.compile("(?:get|is)(?=.)(\\p{Lu}*)(.*)");

    // The names become words of a field's marker in the schema.
    private static final Pattern STORABLE = Pattern.compile("[\\p{L}\\p{N}_$@#.:/+-]{1,300}");

    private static final Map<String, String> TYPE_PROPERTIES =
            Map.of("NAME", "@type", "SIMPLE_NAME", "@type", "CLASS", "@class", "MINIMAL_CLASS", "@c");

    private final TypeElement type;
    private final String strategy;

    JsonNaming(TypeElement type) {
        this.type = type;
        this.strategy = ClassHierarchy.withSupertypes(type)
                .flatMap(each -> JsonAnnotations.value(each, "JsonNaming").stream())
                .findFirst()
                .orElse("");
    }

    /** Returns the names that the schema records, given those of each field. */
    JsonNames read(Map<String, List<String>> fields, Elements elements) {
        SortedMap<String, List<String>> properties = new TreeMap<>();
        fields.forEach((field, names) -> properties.put(field, storable(names)));
        for (TypeElement base : ClassHierarchy.withSupertypes(type).toList()) {
            AnnotationMirror info = JsonAnnotations.find(base, "JsonTypeInfo").orElse(null);
            if (info != null) {
                String use = attribute(info, "use", "NONE");
                String include = attribute(info, "include", "PROPERTY");
                boolean isWrapper = include.equals("WRAPPER_OBJECT");
                if (!TYPE_PROPERTIES.containsKey(use) || !(isWrapper || include.matches("(EXISTING_)?PROPERTY"))) {
                    break;
                }
                String property = isWrapper ? "" : attribute(info, "property", TYPE_PROPERTIES.get(use));
                if (isWrapper || STORABLE.matcher(property).matches()) {
                    return new JsonNames(properties, property, storable(typeIds(use, base, elements)));
                }
                break;
            }
        }
        return new JsonNames(properties, "", List.of());
    }

    private static List<String> storable(List<String> names) {
        return names.stream().filter(STORABLE.asMatchPredicate()).toList();
    }

    private static String attribute(AnnotationMirror mirror, String name, String otherwise) {
        return JsonAnnotations.texts(mirror, name).stream()
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse(otherwise);
    }

    /** Returns the names that {@code @JsonProperty} gives the members of a property. */
    static List<String> annotated(List<Element> members) {
        return members.stream()
                .flatMap(member -> JsonAnnotations.value(member, "JsonProperty").stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the name of the member that Jackson detects as a getter by default. */
    static Optional<String> beanGetter(List<Element> members) {
        return ElementFilter.methodsIn(members).stream()
                .filter(method -> isBeanGetter(method) && method.getModifiers().contains(Modifier.PUBLIC))
                .map(method -> method.getSimpleName().toString())
                .findFirst();
    }

    /** Returns whether a method has the name and signature of a getter, whatever its modifiers are. */
    static boolean isBeanGetter(ExecutableElement method) {
        return method.getParameters().isEmpty()
                && isBeanGetter(method.getSimpleName().toString(), method.getReturnType());
    }

    /** Returns whether a method without parameters would be a getter if it had this name and return type. */
    static boolean isBeanGetter(String name, TypeMirror returned) {
        return GETTER.matcher(name).matches() && (!name.startsWith("is") || isBoolean(returned));
    }

    private static boolean isBoolean(TypeMirror type) {
        return Set.of("boolean", "Boolean", "Optional<Boolean>")
                .contains(TypeNames.simple(type).replaceAll("@\\S+ ", "").strip());
    }

    /** Returns the name of a property without the naming strategy. Its field is the first member. */
    String property(List<Element> members, JsonBundles bundles) {
        List<Element> annotated = bundles.addTo(members);
        return Stream.of("JsonSetter", "JsonGetter", "JsonProperty")
                .flatMap(annotation ->
                        annotated.stream().flatMap(member -> JsonAnnotations.value(member, annotation).stream()))
                .findFirst()
                // A component keeps its name, even if its accessor looks like a getter.
                .or(() -> beanGetter(members)
                        .filter(any -> type.getKind() != ElementKind.RECORD)
                        .map(GETTER::matcher)
                        .filter(Matcher::matches)
                        .map(name -> name.group(1).toLowerCase(Locale.ROOT) + name.group(2)))
                .orElse(members.get(0).getSimpleName().toString());
    }

    /** Returns the annotated names of a property, and those that follow from a getter or its field, the first member. */
    List<String> properties(List<Element> members, @Nullable String getter) {
        Stream<String> implicit = Stream.of(members.get(0).getSimpleName().toString());
        Matcher name = GETTER.matcher(getter == null ? "" : getter);
        if (name.matches()) {
            // For getETag, Jackson 2 writes etag, and Jackson 3 keeps several leading capitals.
            String capitals = name.group(1);
            implicit = Stream.concat(
                    implicit,
                    Stream.of(capitals.toLowerCase(Locale.ROOT), capitals)
                            .limit(capitals.length() > 1 ? 2 : 1)
                            .map(start -> start + name.group(2)));
        }
        return Stream.concat(annotated(members).stream(), implicit.map(this::withStrategy))
                .distinct()
                .toList();
    }

    private String withStrategy(String name) {
        return switch (strategy) {
            case "SnakeCaseStrategy" -> separate(name, "_");
            case "UpperSnakeCaseStrategy" -> separate(name, "_").toUpperCase(Locale.ROOT);
            case "KebabCaseStrategy" -> separate(name, "-");
            case "LowerDotCaseStrategy" -> separate(name, ".");
            case "LowerCaseStrategy" -> separate(name, "");
            case "UpperCamelCaseStrategy" -> name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
            default -> name;
        };
    }

    private static String separate(String name, String separator) {
        return name.replaceAll("(?<=[^\\p{Lu}_])(?=\\p{Lu})", separator).toLowerCase(Locale.ROOT);
    }

    private List<String> typeIds(String use, TypeElement base, Elements elements) {
        String binary = elements.getBinaryName(type).toString();
        if (use.endsWith("CLASS")) {
            String home = elements.getPackageOf(base).getQualifiedName() + ".";
            boolean isRelative = use.equals("MINIMAL_CLASS") && binary.startsWith(home);
            return List.of(isRelative ? binary.substring(home.length() - 1) : binary);
        }
        // A mapper that writes the class alone may not know the subtypes of its base, and then uses the default.
        String unlisted = use.equals("NAME")
                ? binary.replaceFirst(".*\\.", "")
                : type.getSimpleName().toString();
        boolean isNamed = JsonAnnotations.value(type, "JsonTypeName").isPresent();
        return Stream.concat(annotatedTypeNames(List::copyOf).stream(), isNamed ? Stream.empty() : Stream.of(unlisted))
                .distinct()
                .toList();
    }

    /**
     * Returns the names that {@code @JsonSubTypes} and {@code @JsonTypeName} give the type.
     *
     * @param holders returns the elements whose annotations count for the given types
     */
    List<String> annotatedTypeNames(Function<List<TypeElement>, List<Element>> holders) {
        Stream<String> listed = JsonAnnotations.all(
                        holders.apply(ClassHierarchy.withSupertypes(type).toList()), "JsonSubTypes")
                .flatMap(subtypes -> JsonAnnotations.values(subtypes, "value"))
                .flatMap(entry -> entry instanceof AnnotationMirror mirror ? listedNames(mirror) : Stream.empty());
        Stream<String> own = holders.apply(List.of(type)).stream()
                .flatMap(each -> JsonAnnotations.value(each, "JsonTypeName").stream());
        return Stream.concat(listed, own).filter(name -> !name.isEmpty()).toList();
    }

    private Stream<String> listedNames(AnnotationMirror entry) {
        boolean isOwn = JsonAnnotations.values(entry, "value")
                .anyMatch(value -> value instanceof DeclaredType listed
                        && listed.asElement().equals(type));
        return Stream.of("name", "names")
                .filter(attribute -> isOwn)
                .flatMap(attribute -> JsonAnnotations.texts(entry, attribute).stream());
    }
}
