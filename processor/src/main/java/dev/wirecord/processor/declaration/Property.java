package dev.wirecord.processor.declaration;

import java.util.List;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import org.jspecify.annotations.Nullable;

/**
 * A record component or an instance field, with its members and its names.
 *
 * @param field the field; for a component, the private field behind it
 * @param getters the inherited or declared methods with a getter's name, whatever their types and modifiers are
 * @param setters the same for setters, including overridden ones, which follow their overrides
 * @param rivals the other fields that have one of these accessors too, such as {@code Url} for {@code url}
 * @param members the elements whose annotations apply: the field, creator parameters, and accessors of all supertypes
 * @param storedName the schema name in an event by name, unless {@code @KafkaField(name)} is set
 * @param jsonName the name in JSON, apart from the letter case and separators of a naming strategy
 * @param jsonNames the spellings that JSON input may have, which depend on Jackson's version
 * @param aliases the values of {@code @JsonAlias}
 * @param omission the annotation that keeps it out of JSON, if there is one
 */
public record Property(
        VariableElement field,
        List<ExecutableElement> getters,
        List<ExecutableElement> setters,
        List<VariableElement> rivals,
        List<Element> members,
        String storedName,
        String jsonName,
        List<String> jsonNames,
        List<String> aliases,
        @Nullable JsonOmission omission) {

    /** Returns the Java name. */
    public String name() {
        return field.getSimpleName().toString();
    }

    boolean isStored() {
        return !field.getModifiers().contains(Modifier.TRANSIENT);
    }
}
