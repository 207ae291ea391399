package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import dev.wirecord.processor.compiler.Initializer;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.ClassAccess;
import dev.wirecord.processor.model.ClassAccess.JsonNames;
import dev.wirecord.processor.model.RecordAccess;
import dev.wirecord.processor.model.StructAccess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/**
 * A record whose components are fields: a message or a part of one.
 *
 * @param element the record, or null for one that is yet to be written
 * @param className the record's name
 * @param anchor the name of the record in the source
 * @param name the name in Kafka's schemas
 * @param versions the versions of its own, {@code "0+"} where none were written
 * @param common whether fields may use it after its last version, or in none
 * @param components all components in order, {@code TaggedFields} among them
 * @param retired the components of its {@code @KafkaRetired} records
 * @param about the documentation of the record
 * @param access how its values are read, and how it is constructed
 * @param synthetic whether the processor made the struct for a Java type; its record, if any, is private to the codec
 */
public record StructDeclaration(
        TypeElement element,
        ClassName className,
        SourceAnchor anchor,
        Located<String> name,
        Located<String> versions,
        boolean common,
        List<FieldDeclaration> components,
        List<FieldDeclaration> retired,
        String about,
        StructAccess access,
        boolean synthetic) {

    /** Hashes the name alone: all fields, and theirs in turn, would take a sixth of the time to compile. */
    @Override
    public int hashCode() {
        return className.hashCode();
    }

    /** Returns whether this is the body of a sealed event, whose only field holds the event itself. */
    public boolean isSealedEvent() {
        return element != null && SealedReader.isSealed(element);
    }

    /** Reads the properties of the record or class by their Java names; empty for a struct without a Java type. */
    public Map<String, Property> properties(Predicate<Element> isCompiled) {
        Map<String, Property> byName = new HashMap<>();
        if (element != null && !synthetic) {
            PropertyReader.read(element, new JsonBundles(isCompiled))
                    .values()
                    .forEach(property -> byName.putIfAbsent(property.name(), property));
        }
        return byName;
    }

    /** Returns the Jackson names that the schema records, which only a class has. */
    public JsonNames jsonNames() {
        return access instanceof ClassAccess members ? members.json() : JsonNames.NONE;
    }

    /** Returns whether the names of the fields decide their order, so that the user cannot move a field. */
    public boolean isOrderedByName() {
        return access instanceof ClassAccess;
    }

    /** Returns whether tags may be unused, because a class shares them with its superclasses. */
    public boolean allowsTagGaps() {
        return access instanceof ClassAccess;
    }

    /** Returns whether fields can have initializers, which decoding overwrites. */
    public boolean hasInitializers() {
        return access instanceof ClassAccess;
    }

    /**
     * Returns what a field of an event by name reads as if it is missing, in the syntax of {@code defaultValue}, where an
     * empty text is zero. The result is empty for an initializer whose value is not known.
     */
    public Optional<String> missingValue(FieldDeclaration field, Function<FieldDeclaration, Initializer> initializers) {
        FieldDeclaration required = field.required();
        if (required == null) {
            return Optional.of("null");
        }
        if (keepsInitializer(field)) {
            Initializer initializer = initializers.apply(field);
            return initializer.isZero() ? Optional.of("") : initializer.constant();
        }
        return Optional.of(Objects.requireNonNullElse(required.defaultValue().value(), ""));
    }

    /** Returns whether decoding leaves a primitive of an event by name unset if a stored value lacks it. */
    public boolean keepsInitializer(FieldDeclaration field) {
        FieldDeclaration required = field.required();
        return required != null
                && access instanceof ClassAccess members
                && members.keepsInitializer(
                        field.component(),
                        required.type().name(),
                        required.defaultValue().value());
    }

    /** Returns whether decoding replaces the initializer of a field of a class with its default if the field is missing. */
    public boolean overwritesInitializer(FieldDeclaration field) {
        if (!(access instanceof ClassAccess members) || keepsInitializer(field)) {
            return false;
        }
        ClassAccess.Write write = members.writes().get(field.component());
        return write == null || !write.mode().isFinal();
    }

    /** Returns why a null in the field may be rejected or replaced when the struct is constructed; empty if it is not. */
    public Optional<String> nullHazard(FieldDeclaration field) {
        Element member = field.anchor().element();
        if (member.getEnclosingElement() instanceof TypeElement owner
                && Nullness.nonNullMembers(owner)
                        .contains(member.getSimpleName().toString())) {
            return Optional.of("it is annotated as non-null");
        }
        return access instanceof RecordAccess record && record.hasOwnConstructor()
                ? Optional.of(className.simpleName() + " has its own canonical constructor")
                : Optional.empty();
    }

    /** Returns the fields of the schema in its order: the retired ones, and all components but {@code TaggedFields}. */
    public List<FieldDeclaration> fields() {
        return RetiredPositions.merge(this).stream()
                .filter(component -> component.type().carrier() != Carrier.TAGGED_FIELDS)
                .toList();
    }

    /** The components that hold unknown tagged fields: none or one, or more by mistake. */
    public List<FieldDeclaration> taggedFields() {
        return components.stream()
                .filter(component -> component.type().carrier() == Carrier.TAGGED_FIELDS)
                .toList();
    }
}
