package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.logical.Tags;
import dev.wirecord.processor.conversion.SealedConversion;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import dev.wirecord.processor.model.Carrier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/** Reads a sealed interface or abstract class, and declares the struct that has a tagged field for each case. */
final class SealedReader {

    // Keeps the switch over the cases below the 8,000 bytes above which HotSpot does not compile a method.
    private static final int MAX_CASES = 253;

    private final ReadContext context;
    private final TypeElement type;

    SealedReader(ReadContext context, TypeElement type) {
        this.context = context;
        this.type = type;
    }

    /** Returns whether a type is a sealed interface or a sealed abstract class. */
    static boolean isSealed(TypeElement type) {
        return type.getModifiers().contains(Modifier.SEALED)
                && (type.getKind() == ElementKind.INTERFACE
                        || (type.getKind() == ElementKind.CLASS
                                && type.getModifiers().contains(Modifier.ABSTRACT)
                                && !ClassHierarchy.isInJdk(type)));
    }

    /** Returns whether a type without an adapter is encoded as its cases. */
    static boolean isUnion(ReadContext context, Adapters adapters, DeclaredType type) {
        TypeElement element = (TypeElement) type.asElement();
        return isSealed(element)
                && (element.getKind() == ElementKind.INTERFACE
                        || (context.isEvent() && adapters.listedHint(type).isEmpty()));
    }

    JavaType read(TypeUse use, SyntheticStructs synthetic, BiFunction<TypeElement, SourceAnchor, JavaType> records) {
        ClassName name = ClassName.get(type);
        CodeTable<TypeElement> table = check(use.anchor(), context.isEvent()).orElse(null);
        if (table == null) {
            return JavaType.unsupported(name, null);
        }
        context.requireAccessible(type, use.anchor());
        table.fallback().ifPresent(record -> context.requireAccessible(record, use.anchor()));

        String about = "One case of " + name.simpleName() + "; exactly one is set.";
        Set<String> taken = new HashSet<>(Set.of(SealedConversion.UNKNOWN));
        List<FieldDeclaration> fields = new ArrayList<>();
        List<SealedConversion.Case> cases = new ArrayList<>();
        table.members().forEach((code, record) -> {
            if (context.isByName()) {
                StoredNameNotes.checkCase(context, record);
            }
            String component = component(table.name(record), taken);
            fields.add(synthetic.tagged(component, records.apply(record, use.anchor()), use, code, about));
            cases.add(new SealedConversion.Case(ClassName.get(record), component));
        });
        fields.add(synthetic.field(
                SealedConversion.UNKNOWN,
                JavaType.of(SealedConversion.TAGGED_FIELDS, Carrier.TAGGED_FIELDS, null),
                use,
                ""));
        JavaType struct = synthetic.struct(name.simpleName(), use, fields);
        return struct.convertedBy(new SealedConversion(
                name,
                cases,
                List.copyOf(table.members().keySet()),
                table.fallback().map(this::fallback).orElse(null)));
    }

    private SealedConversion.Case fallback(TypeElement fallback) {
        return new SealedConversion.Case(
                ClassName.get(fallback), unknownCaseAccessor(fallback).orElseThrow());
    }

    private static String component(String name, Set<String> taken) {
        String field = TypeNames.kafkaName(name);
        String component = Character.toLowerCase(field.charAt(0)) + field.substring(1);
        while (ReservedNames.isComponent(component) || !taken.add(component)) {
            component += "Case";
        }
        return component;
    }

    /** Reports what is wrong with the interface, and returns its codes if nothing is. */
    Optional<CodeTable<TypeElement>> check(SourceAnchor use, boolean allowsClasses) {
        if (type.getPermittedSubclasses().stream().anyMatch(each -> context.noteUnresolved(each, type))) {
            return Optional.empty();
        }
        // Sorted, because compilers list the subclasses in different orders.
        List<TypeElement> permitted = type.getPermittedSubclasses().stream()
                .map(each -> (TypeElement) ((DeclaredType) each).asElement())
                .sorted(Comparator.comparing(each -> each.getQualifiedName().toString()))
                .toList();
        boolean isByName = context.isByName() || (isAlone() && !hasLowCode(permitted));
        if (!checkShape(permitted, use, allowsClasses, isByName)) {
            return Optional.empty();
        }
        CodeTable<TypeElement> table = new CodeTable<>(context, permitted, isByName);
        if (table.isValid()) {
            checkGaps(table, isByName);
        }
        table.fallback()
                .filter(record -> unknownCaseAccessor(record).isEmpty())
                .ifPresent(record -> table.reject(
                        context.annotation(record, KafkaUnknown.class).anchor(),
                        TypeProblem.FALLBACK_SHAPE,
                        record.getSimpleName(),
                        fallbackDeclaration(type, record.getSimpleName().toString())));
        return Optional.of(table).filter(CodeTable::isValid);
    }

    /** Returns whether the interface is checked outside any message, so that an event by name may yet use it. */
    private boolean isAlone() {
        return type.equals(context.root()) && !context.isEvent();
    }

    private boolean hasLowCode(List<TypeElement> permitted) {
        return permitted.stream()
                .map(each -> context.annotation(each, KafkaCode.class).number("value", -1))
                .anyMatch(code -> code.written() && code.value() < Tags.FIRST_SPARSE);
    }

    private boolean checkShape(List<TypeElement> permitted, SourceAnchor use, boolean allowsClasses, boolean isByName) {
        Optional<TypeElement> other = permitted.stream()
                .filter(each ->
                        each.getKind() != ElementKind.RECORD && !(allowsClasses && ClassHierarchy.isConcrete(each)))
                .findFirst();
        if (other.isPresent()) {
            return reject(
                    use,
                    other.get().getSimpleName()
                            + (allowsClasses ? " is neither a record nor a concrete class" : " is not a record"),
                    (allowsClasses
                                    ? "Permit only such types" + (context.isByName() ? "" : ", with @KafkaCode")
                                    : "Permit only records with @KafkaCode")
                            + (MessageAnnotations.isEvent(type) ? "" : ", or write `adapter = ...` on the field"));
        }
        if (!type.getTypeParameters().isEmpty()) {
            return reject(use, "it is generic", "Remove its type parameters");
        }
        if (isByName
                && permitted.stream()
                        .allMatch(each ->
                                context.annotation(each, KafkaUnknown.class).isPresent())) {
            return reject(use, "it has no case that can be written", "Add one without @KafkaUnknown");
        }
        if (!isByName
                && permitted.stream()
                        .noneMatch(each ->
                                context.annotation(each, KafkaCode.class).isPresent())) {
            return reject(
                    use,
                    "it has no codes",
                    "Write `@KafkaCode(0)`, `@KafkaCode(1)`, ... on its "
                            + (type.getKind() == ElementKind.CLASS ? "subclasses" : "records"));
        }
        return permitted.size() <= MAX_CASES
                || reject(
                        use,
                        "it has more than " + MAX_CASES + " records",
                        "Move the newer ones to another sealed interface inside one record");
    }

    private boolean reject(SourceAnchor use, String reason, String advice) {
        context.report(
                use,
                TypeProblem.SEALED_SHAPE,
                type.getKind() == ElementKind.CLASS ? "class" : "interface",
                type.getSimpleName(),
                reason,
                advice);
        return false;
    }

    private void checkGaps(CodeTable<TypeElement> table, boolean isByName) {
        int count = table.members().size();
        Deque<Integer> missing = IntStream.range(0, count)
                .boxed()
                .filter(code -> !table.members().containsKey(code))
                .collect(Collectors.toCollection(ArrayDeque::new));
        table.members().forEach((code, record) -> {
            if (code < 0 || (code >= count && !isByName)) {
                table.reject(table.code(record).anchor(), TypeProblem.CODE_GAP, type.getSimpleName(), missing.remove());
            }
        });
    }

    /** Returns the source text of a fallback that has no supertype yet. */
    static String fallbackDeclaration(TypeElement sealed, String name) {
        return sealed.getKind() == ElementKind.INTERFACE
                ? "record " + name + "(TaggedFields fields)"
                : "final class " + name + " extends " + sealed.getSimpleName()
                        + " { private final TaggedFields fields; public " + name
                        + "(TaggedFields fields) { this.fields = fields; } public TaggedFields fields() { return fields; } }";
    }

    /** Returns the method with a fallback's {@code TaggedFields}; empty unless those are its only own state. */
    private Optional<String> unknownCaseAccessor(TypeElement fallback) {
        boolean isRecord = fallback.getKind() == ElementKind.RECORD;
        ClassHierarchy hierarchy = ClassHierarchy.of(fallback);
        List<? extends Element> own = isRecord
                ? RecordElements.components(fallback)
                : hierarchy.storedFields().stream()
                        .filter(field -> fallback.equals(field.getEnclosingElement()))
                        .toList();
        if (!isRecord && hierarchy.usesLombok()) {
            context.noteLombok(hierarchy.classes());
        }
        if (!fallback.getTypeParameters().isEmpty() || !isTaggedFields(own)) {
            return Optional.empty();
        }
        if (isRecord) {
            return Optional.of(own.get(0).getSimpleName().toString());
        }
        ClassMembers members = new ClassMembers(context, hierarchy, SourceAnchor.at(context.root()));
        boolean canBeCreated = !ClassHierarchy.isInner(fallback)
                && ElementFilter.constructorsIn(fallback.getEnclosedElements()).stream()
                        .anyMatch(each -> members.isCallable(each) && isTaggedFields(each.getParameters()));
        return members.getter((VariableElement) own.get(0))
                .filter(getter -> canBeCreated)
                .map(getter -> getter.getSimpleName().toString());
    }

    private static boolean isTaggedFields(List<? extends Element> variables) {
        return variables.stream().map(ClassHierarchy::typeOf).toList().equals(List.of(SealedConversion.TAGGED_FIELDS));
    }
}
