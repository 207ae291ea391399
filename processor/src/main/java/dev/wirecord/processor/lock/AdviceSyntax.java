package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.ComponentSource;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageAnnotations;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.SchemaWords;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The language in which the user declares a struct, and in which advice must therefore show its fields. */
enum AdviceSyntax {
    JAVA,
    SCHEMA;

    static AdviceSyntax of(StructDeclaration struct) {
        return MessageAnnotations.importedMessage(struct.anchor()).isPresent() ? SCHEMA : JAVA;
    }

    /** Returns an anchor that names the schema file if the record is generated, because edits of that record would be lost. */
    static SourceAnchor locate(SourceAnchor anchor) {
        return MessageAnnotations.importedMessage(anchor)
                .map(message -> anchor.in("In the schema file of " + message))
                .orElse(anchor);
    }

    /** Formats a component that has the type of a declared field, between backticks. */
    String code(ComponentSource component, FieldDeclaration field, LockedField now) {
        StructDeclaration struct = field.struct();
        if (this == JAVA || struct == null) {
            return code(component, now.type());
        }
        return code(
                struct.common() ? component : component.with("fields", "[...]"),
                now.type().replace("struct", struct.name().value()));
    }

    /** Formats a component that has the given Kafka type, between backticks. */
    String code(ComponentSource component, String kafkaType) {
        return "`" + (this == JAVA ? component.toString() : json(component, kafkaType)) + "`";
    }

    private static String json(ComponentSource component, String kafkaType) {
        Map<String, String> written = component.without("type").attributes();
        String name = component.name();
        String versions = written.getOrDefault("versions", written.getOrDefault("tagged", "\"0+\""));
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("name", "\"" + Character.toUpperCase(name.charAt(0)) + name.substring(1) + "\"");
        attributes.put("type", "\"" + kafkaType + "\"");
        attributes.put("versions", versions);
        attributes.putAll(written);
        if (component.has("tag")) {
            attributes.putIfAbsent("tagged", versions);
        }
        // A uuid cannot be null in a schema. Kafka uses the zero UUID, its default, for "not set".
        if (component.type().startsWith("Optional<") && !kafkaType.equals("uuid")) {
            attributes.put("nullable", versions);
            attributes.put("defaultValue", "\"null\"");
        }
        attributes.computeIfPresent("entityType", (key, constant) -> constant.substring(constant.lastIndexOf('.') + 1));
        return attributes.entrySet().stream()
                .map(attribute -> SchemaWords.member(attribute.getKey(), attribute.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
