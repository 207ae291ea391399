package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Declared;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints a declaration as Java source. Types are always qualified, because their names shadow those of the JDK. */
final class DeclarationSource {

    private static final String IMPORTS = """
            import static dev.wirecord.annotation.WireType.*;
            import dev.wirecord.annotation.*;
            """;

    private final Declaration declaration;
    private final List<Declared> types;

    DeclarationSource(Declaration declaration) {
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
                files.put(type.name(), header + IMPORTS + print(type));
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

    private String print(Declared type) {
        String nested = types.stream()
                .filter(other ->
                        other.name().equals(type.name().nested(other.name().simpleName())))
                .map(other -> print(other).indent(4))
                .collect(Collectors.joining());
        if (type instanceof Struct struct) {
            return struct(struct) + " {\n" + nested + "}\n";
        }
        if (type instanceof Union union) {
            String cases = union.cases().stream()
                    .map(each -> each.name().canonicalName())
                    .collect(Collectors.joining(", "));
            return "public sealed interface %s permits %s {\n%s}\n"
                    .formatted(union.name().simpleName(), cases, nested);
        }
        return type instanceof Wrapper wrapper ? wrapper(wrapper) : enumType((EnumType) type);
    }

    private String struct(Struct struct) {
        List<String> components = new ArrayList<>();
        struct.fields().forEach(field -> components.add("\n        " + FieldSource.of(field)));
        if (struct.keepsUnknownTags()) {
            components.add("\n        dev.wirecord.type.TaggedFields " + Struct.UNKNOWN_TAGS);
        }
        String header = "public record " + struct.name().simpleName() + "(" + String.join(",", components) + ")";
        for (Declared type : types) {
            if (type instanceof Union union && union.cases().contains(struct)) {
                return "@KafkaCode(%d) %s implements %s"
                        .formatted(
                                union.cases().indexOf(struct),
                                header,
                                union.name().canonicalName());
            }
        }
        return struct.equals(declaration.body()) ? messageAnnotation() + header : header;
    }

    private String messageAnnotation() {
        return "@KafkaMessage(type = MessageType.%s, versions = \"%s\", flexible = \"%s\")\n"
                .formatted(
                        declaration.apiKey() < 0 ? "DATA" : "REQUEST, apiKey = " + declaration.apiKey(),
                        declaration.versions(),
                        declaration.flexible());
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
