package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Declared;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints a declaration as Java source. Types are always qualified, because their names shadow those of the JDK. */
final class DeclarationSource {

    private static final String IMPORTS = """
            import static dev.wirecord.annotation.WireType.*;
            import static java.util.Arrays.asList;
            import dev.wirecord.annotation.*;
            """;

    private final Declaration declaration;
    private final List<Declared> types;

    private final boolean hasClasses;
    private final Identity identity;

    DeclarationSource(Declaration declaration) {
        this(declaration, /* hasClasses= */ false, Identity.POSITION);
    }

    /** Returns the source of an event whose structs are classes. Its fields must be in {@link NameOrder}. */
    static DeclarationSource withClasses(Declaration declaration) {
        return new DeclarationSource(declaration, /* hasClasses= */ true, Identity.POSITION);
    }

    /** What identifies the fields and the sealed cases of an event. */
    enum Identity {
        POSITION,
        FIELD_NAME,
        FIELD_NAME_WITHOUT_TYPE_ID,
        FIELD_AND_CASE_NAME
    }

    DeclarationSource(Declaration declaration, boolean hasClasses, Identity identity) {
        this.identity = identity;
        this.hasClasses = hasClasses;
        this.declaration = declaration;
        this.types = declaration.types();
    }

    /** Returns the text of each source file, by its top-level type. */
    Map<ClassName, String> files() {
        Map<ClassName, String> files = new LinkedHashMap<>();
        for (Declared type : types) {
            String packageName = type.name().packageName();
            if (type.name().simpleNames().size() == 1) {
                String header = packageName.isEmpty() ? "" : "package " + packageName + ";\n";
                files.put(type.name(), header + IMPORTS + print(type) + superclasses(type));
            }
        }
        return files;
    }

    /** Returns all files as one text, for a failure message. */
    @Override
    public String toString() {
        return files().entrySet().stream()
                .map(file -> "// " + file.getKey().location() + "\n"
                        + file.getValue().replace(IMPORTS, ""))
                .collect(Collectors.joining());
    }

    /** Returns the superclasses of the structs in the file of a top-level type. */
    private String superclasses(Declared topLevel) {
        return types.stream()
                .filter(type -> hasClasses && type instanceof Struct)
                .filter(type -> type.name().packageName().equals(topLevel.name().packageName())
                        && type.name()
                                .simpleNames()
                                .get(0)
                                .equals(topLevel.name().simpleName()))
                .map(type -> classSource((Struct) type).superclass())
                .collect(Collectors.joining());
    }

    private ClassSource classSource(Struct struct) {
        return new ClassSource(
                struct, types.stream().map(type -> type.name().simpleName()).collect(Collectors.toSet()));
    }

    private String print(Declared type) {
        String nested = types.stream()
                .filter(other ->
                        other.name().equals(type.name().nested(other.name().simpleName())))
                .map(other -> print(other).indent(4))
                .collect(Collectors.joining());
        if (type instanceof Struct struct) {
            String members = hasClasses ? classSource(struct).body() : "";
            return struct(struct) + " {\n" + (members + retired(struct)).indent(4) + nested + "}\n";
        }
        if (type instanceof Union union) {
            return union(union, nested);
        }
        if (type instanceof TimeAdapter adapter) {
            return timeAdapter(adapter);
        }
        return type instanceof Wrapper wrapper ? wrapper(wrapper) : enumType((EnumType) type);
    }

    private String struct(Struct struct) {
        List<String> components = new ArrayList<>();
        struct.fields().forEach(field -> components.add("\n        " + FieldSource.of(field, declaration.isEvent())));
        if (struct.keepsUnknownTags()) {
            components.add("\n        dev.wirecord.type.TaggedFields " + Struct.UNKNOWN_TAGS);
        }
        String header = hasClasses
                ? classSource(struct).header()
                : "public record " + struct.name().simpleName() + "(" + String.join(",", components) + ")";
        for (Declared type : types) {
            if (type instanceof Union union && union.cases().contains(struct)) {
                return "%s%s%s implements %s"
                        .formatted(
                                identity == Identity.FIELD_AND_CASE_NAME
                                        ? ""
                                        : "@KafkaCode(" + union.cases().indexOf(struct) + ") ",
                                hasClasses ? "final " : "",
                                header,
                                union.name().canonicalName());
            }
        }
        return struct.equals(declaration.body()) ? messageAnnotation() + header : header;
    }

    private String retired(Struct struct) {
        return struct.retired().isEmpty()
                ? ""
                : struct.retired().stream()
                        .map(field -> hasClasses ? field.with(copy -> copy.after = Optional.empty()) : field)
                        .map(field -> FieldSource.of(field, declaration.isEvent()))
                        .collect(Collectors.joining(", ", "@KafkaRetired public record Retired(", ") {}"));
    }

    private static String union(Union union, String nested) {
        List<String> cases = new ArrayList<>();
        union.cases().forEach(each -> cases.add(each.name().canonicalName()));
        String fallback = "";
        if (union.hasFallback()) {
            cases.add(union.fallbackName().canonicalName());
            fallback = "    @KafkaUnknown record %s(dev.wirecord.type.TaggedFields fields) implements %s {}\n"
                    .formatted(union.fallbackName().simpleName(), union.name().canonicalName());
        }
        return "public sealed interface %s permits %s {\n%s%s}\n"
                .formatted(union.name().simpleName(), String.join(", ", cases), fallback, nested);
    }

    /** Prints the adapter without a static call, whose package a component named {@code java} would obscure. */
    private static String timeAdapter(TimeAdapter adapter) {
        return """
                public interface %1$s {
                    static long toWire(java.time.Instant time) { return time.toEpochMilli() - %2$dL; }
                    static java.time.Instant fromWire(long millis) { return new java.util.Date(millis + %2$dL).toInstant(); }
                }
                """.formatted(adapter.name().simpleName(), adapter.epochMillis());
    }

    private String messageAnnotation() {
        String draft = declaration.isDraft() ? ", latestVersionUnstable = true" : "";
        if (declaration.isEvent()) {
            String versions = "versions = \"" + declaration.versions() + "\", ";
            return types.stream()
                    .filter(FieldSource::isNamedByEvent)
                    .map(adapter -> adapter.name().canonicalName() + ".class")
                    .collect(Collectors.joining(
                            ", ",
                            "@KafkaEvent(" + versions.replace("versions = \"1\", ", "") + "adapters = {",
                            "}" + draft + ", byName = " + (identity != Identity.POSITION)
                                    + (identity == Identity.FIELD_NAME_WITHOUT_TYPE_ID ? ", typeId = false" : "")
                                    // The models expect a struct without TaggedFields to drop unknown fields.
                                    + ", dropsUnknownFields = true"
                                    // The events of one build have the same name in different packages.
                                    + ", name = \"" + declaration.body().name().simpleName() + "\""
                                    + ")\n"));
        }
        return "@KafkaMessage(type = MessageType.%s, versions = \"%s\", flexible = \"%s\"%s)\n"
                .formatted(
                        declaration.apiKey() < 0 ? "DATA" : "REQUEST, apiKey = " + declaration.apiKey(),
                        declaration.versions(),
                        declaration.flexible(),
                        draft
                                + ", adapters = {dev.wirecord.type.MillisInstant.class, dev.wirecord.type.MillisDuration.class}");
    }

    private static String wrapper(Wrapper wrapper) {
        String template = wrapper.isAdapter() ? """
                public record %1$s(%2$s %3$s) {
                    public static %2$s toWire(%1$s adapted) { return adapted.%3$s(); }
                    public static %1$s fromWire(%2$s plain) { return new %1$s(plain); }
                }
                """ : "@KafkaValue public record %1$s(%2$s %3$s) {}\n";
        return template.formatted(wrapper.name().simpleName(), FieldSource.type(wrapper.inner()), wrapper.component());
    }

    private static String enumType(EnumType type) {
        boolean hasCodes = !type.codes().isEmpty();
        String constants = IntStream.range(0, type.constants().size())
                .mapToObj(i -> (hasCodes ? "@KafkaCode(" + type.codes().get(i) + ") " : "")
                        + type.constants().get(i))
                .collect(Collectors.joining(", "));
        return "%spublic enum %s { %s%s }\n"
                .formatted(
                        hasCodes ? "@KafkaEnum(type = " + type.width() + ".class) " : "",
                        type.name().simpleName(),
                        constants,
                        type.hasFallback() ? ", @KafkaUnknown FALLBACK" : "");
    }
}
