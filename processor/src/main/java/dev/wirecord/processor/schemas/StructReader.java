package dev.wirecord.processor.schemas;

import com.palantir.javapoet.ClassName;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.model.RecordAccess;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schemafile.SchemaAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/** Reads the structs of one schema: the message, and what its fields and its {@code commonStructs} describe. */
final class StructReader {

    private final ClassName message;
    private final boolean keepsTags;
    private final Diagnostics diagnostics;
    private final FieldReader fields;
    private final Map<String, SchemaObject> common = new HashMap<>();
    private final Map<String, StructDeclaration> read = new HashMap<>();
    private final Map<String, String> records = new HashMap<>();
    private final Set<String> types = new HashSet<>();
    private final Set<String> inline = new HashSet<>();
    private final Set<String> open = new HashSet<>();

    /**
     * A reader for one schema.
     *
     * @param keepsTags whether the records get a component for unknown tagged fields
     */
    StructReader(ClassName message, boolean keepsTags, Diagnostics diagnostics) {
        this.message = message;
        this.keepsTags = keepsTags;
        this.diagnostics = diagnostics;
        this.fields = new FieldReader(diagnostics);
    }

    /** The message itself. */
    StructDeclaration body(SchemaObject schema, Located<String> name, String about) {
        schema.everywhere("type").forEach(type -> types.add(FieldReader.single(type)));
        for (SchemaObject struct : schema.objects("commonStructs", "struct ")) {
            struct.requireKnown(SchemaAttributes.COMMON_STRUCT);
            struct.requiredVersions("versions");
            Located<String> structName = struct.required("name");
            requireCapital(structName);
            if (!structName.value().isEmpty() && common.put(structName.value(), struct) != null) {
                diagnostics.report(structName.anchor(), Problem.SCHEMA_STRUCT_TWICE, structName.value());
            }
        }
        StructDeclaration body = struct(message, name, schema.located("0+"), false, schema, "field ", about);
        common.keySet().forEach(unused -> commonStruct(unused, schema.anchor()));
        return body;
    }

    private StructDeclaration struct(
            ClassName className,
            Located<String> name,
            Located<String> versions,
            boolean isCommon,
            SchemaObject owner,
            String path,
            String about) {
        List<FieldDeclaration> components = new ArrayList<>();
        List<SchemaObject> described = owner.objects("fields", path);
        Set<String> names =
                described.stream().map(field -> field.text("name", "").value()).collect(Collectors.toSet());
        for (SchemaObject field : described) {
            components.add(fields.read(field, structOf(field, path, versions, isCommon), names));
        }
        if (keepsTags) {
            components.add(FieldReader.taggedFields(owner));
        }
        return new StructDeclaration(
                null,
                className,
                owner.anchor(),
                name,
                versions,
                isCommon,
                components,
                List.of(),
                about,
                RecordAccess.GENERATED,
                false);
    }

    /** The struct that a field's type names, or null where it names none. One described there is like that around it. */
    private StructDeclaration structOf(SchemaObject field, String path, Located<String> versions, boolean isCommon) {
        String name = FieldReader.single(field.text("type", "").value());
        if (!FieldReader.isStruct(name)) {
            return null;
        }
        if (common.containsKey(name)) {
            if (field.hasElements("fields")) {
                diagnostics.report(field.anchor("fields"), Problem.SCHEMA_STRUCT_TWICE, name);
            }
            return commonStruct(name, field.anchor("type"));
        }
        Located<String> structName = new Located<>(name, field.anchor("type"), true);
        if (!inline.add(name)) {
            diagnostics.report(structName.anchor(), Problem.SCHEMA_STRUCT_TWICE, name);
            return null;
        }
        if (!SourceVersion.isIdentifier(name) || !field.has("fields")) {
            reportUndeclared(structName);
            return null;
        }
        String below = path + field.text("name", "").value() + ".";
        return struct(className(name), structName, versions, isCommon, field, below, "");
    }

    /** Kafka makes an empty struct of a type that nobody describes, and what should be in it is lost. */
    private void reportUndeclared(Located<String> type) {
        List<String> known = new ArrayList<>(common.keySet());
        Stream.of(ScalarType.values()).map(ScalarType::kafkaName).forEach(known::add);
        String remedy = NearWords.of(type.value(), known)
                .map(meant -> "\"" + meant + "\"")
                .orElse("the name of a struct in `commonStructs`, or describe this one in `fields`");
        diagnostics.report(type.anchor(), Problem.SCHEMA_VALUE, type.value(), "type", remedy);
    }

    private StructDeclaration commonStruct(String name, SourceAnchor use) {
        if (open.contains(name)) {
            diagnostics.report(use, Problem.STRUCT_CYCLE, name, "its own fields");
            return null;
        }
        StructDeclaration known = read.get(name);
        if (known == null) {
            open.add(name);
            SchemaObject struct = common.get(name);
            String path = "field " + name + ".";
            known = struct(
                    className(name),
                    struct.text("name", name),
                    struct.ranges("versions", "0+"),
                    true,
                    struct,
                    path,
                    "");
            open.remove(name);
            read.put(name, known);
        }
        return known;
    }

    private ClassName className(String struct) {
        String known = records.get(struct);
        if (known == null) {
            known = MemberNames.structName(struct, message.simpleName(), name -> isTaken(name, struct));
            records.put(struct, known);
        }
        return message.nestedClass(known);
    }

    /** Two records that differ in capitals only would be one file on some systems. */
    private boolean isTaken(String name, String struct) {
        return records.values().stream().anyMatch(name::equalsIgnoreCase)
                || !name.equals(struct) && (types.contains(name) || common.containsKey(name));
    }

    private void requireCapital(Located<String> name) {
        if (!name.value().isEmpty() && !FieldReader.isStruct(name.value())) {
            diagnostics.report(
                    name.anchor(),
                    Problem.SCHEMA_VALUE,
                    name.value(),
                    "name",
                    "a struct's, which starts with a capital");
        }
    }
}
