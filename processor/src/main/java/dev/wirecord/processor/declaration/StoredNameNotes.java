package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaName;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.processor.diagnostic.ManualSection;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.Optional;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/**
 * Reports where an event by name stores another name than JSON has, so that two classes can agree in JSON and not here.
 * These are notes, because released tags must stay. A name that is set explicitly is never reported.
 */
final class StoredNameNotes {

    private StoredNameNotes() {}

    static void checkProperty(ReadContext context, Property property) {
        AnnotationReader field = context.annotation(property.field(), KafkaField.class);
        if (field.text("name", "").written() || field.number("tag", -1).written()) {
            return;
        }
        String annotation = "@KafkaField(name = \"%s\")";
        boolean isUnwrapped = JsonAnnotations.all(context.bundles().addTo(property.members()), "JsonUnwrapped")
                .anyMatch(mirror -> !JsonAnnotations.texts(mirror, "enabled").contains("false"));
        if (isUnwrapped) {
            context.report(
                    SourceAnchor.at(property.field()),
                    TypeProblem.BY_NAME_UNWRAPPED,
                    property.name(),
                    annotation.formatted(property.storedName()));
        } else if (DerivedTags.of(property.jsonName()) != DerivedTags.of(property.storedName())) {
            String advised = TypeNames.kafkaName(TypeNames.fromJson(property.jsonName()));
            report(context, property.field(), property.storedName(), property.jsonName(), annotation, advised);
        }
    }

    static void checkCase(ReadContext context, TypeElement type) {
        if (context.annotation(type, KafkaCode.class).isPresent()
                || context.annotation(type, KafkaStruct.class).text("name", "").written()) {
            return;
        }
        String stored = type.getSimpleName().toString();
        List<String> names = new JsonNaming(type).annotatedTypeNames(context.bundles()::addTo);
        if (!names.isEmpty() && DerivedTags.of(names.get(0)) != DerivedTags.of(stored)) {
            String advised = TypeNames.kafkaName(TypeNames.fromJson(names.get(0)));
            report(context, type, stored, names.get(0), "@KafkaStruct(name = \"%s\")", advised);
        }
    }

    static void checkEnum(ReadContext context, TypeElement type, List<? extends Element> constants) {
        List<? extends Element> unnamed = constants.stream()
                .filter(each -> !context.annotation(each, KafkaName.class).isPresent())
                .toList();
        boolean hasValue = ClassHierarchy.withSupertypes(type)
                .flatMap(each -> JsonAnnotations.all(context.bundles().addTo(each.getEnclosedElements()), "JsonValue"))
                .anyMatch(JsonAnnotations::isEnabled);
        if (hasValue && !unnamed.isEmpty()) {
            context.report(SourceAnchor.at(type), TypeProblem.BY_NAME_JSON_VALUE, type.getSimpleName(), "@JsonValue");
            return;
        }
        if (isWrittenByToString(context, type)
                && unnamed.stream().anyMatch(each -> jsonName(context, each).isEmpty())) {
            context.report(
                    SourceAnchor.at(type),
                    TypeProblem.BY_NAME_JSON_VALUE,
                    type.getSimpleName(),
                    "toString(), which Jackson 3 writes");
        }
        for (Element constant : unnamed) {
            String stored = constant.getSimpleName().toString();
            String json = jsonName(context, constant).orElse(stored);
            String word = json.replaceAll("\\P{javaJavaIdentifierPart}|\\p{javaIdentifierIgnorable}", "_");
            String advised = SourceVersion.isIdentifier(word) ? word : "_" + word;
            if (!advised.equals(stored)) {
                report(context, constant, stored, json, "@KafkaName(\"%s\")", advised);
            }
        }
    }

    private static boolean isWrittenByToString(ReadContext context, TypeElement type) {
        return ClassHierarchy.of(type)
                        .method("toString")
                        .filter(method -> type.equals(method.getEnclosingElement()))
                        .isPresent()
                && context.hasType("tools.jackson.databind.ObjectMapper");
    }

    private static Optional<String> jsonName(ReadContext context, Element constant) {
        return context.bundles().addTo(List.of(constant)).stream()
                .flatMap(each -> JsonAnnotations.value(each, "JsonProperty").stream())
                .findFirst();
    }

    private static void report(
            ReadContext context, Element element, String stored, String json, String annotation, String advised) {
        context.report(
                SourceAnchor.at(element),
                TypeProblem.BY_NAME_JSON_NAME,
                element.getSimpleName(),
                stored,
                json,
                annotation.formatted(advised),
                annotation.formatted(stored),
                ManualSection.UNDO_EDIT.see());
    }
}
