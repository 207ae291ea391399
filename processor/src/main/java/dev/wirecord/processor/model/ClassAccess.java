package dev.wirecord.processor.model;

import com.palantir.javapoet.ClassName;
import java.util.List;
import java.util.SortedMap;

/**
 * Access through a class's getters, setters and fields, and one of its constructors.
 *
 * @param getters the method that reads each field, by the field's name; a field without one is read directly
 * @param parameters the fields that the constructor takes, in its order
 * @param setters the method that sets each other field; a field without one is assigned directly
 * @param superclasses the superclasses below {@code Object}, the nearest first
 * @param isFinal whether an instance cannot be of a subclass
 */
public record ClassAccess(
        SortedMap<String, String> getters,
        List<String> parameters,
        SortedMap<String, String> setters,
        List<ClassName> superclasses,
        boolean isFinal)
        implements StructAccess {}
