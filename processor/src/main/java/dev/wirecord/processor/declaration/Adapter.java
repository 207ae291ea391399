package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.Located;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/** An adapter that a component or a message names. It applies to the outermost types that it matches. */
interface Adapter {

    /** Returns its class, and where that is named. */
    Located<TypeMirror> adapter();

    /** Returns whether the adapter converts exactly this type. */
    boolean matches(TypeMirror type);

    /** Reads a type that it matches; {@code results} reads the type that it converts to, without adapters. */
    JavaType read(TypeMirror type, TypeUse use, TypeReader results);

    /** Reports that it matches nothing in a component's type. */
    void reportNoMatch(TypeMirror type);

    /** Returns a type and those inside it that an adapter can convert, the outermost first. */
    static Stream<TypeMirror> candidates(TypeMirror type) {
        return candidates(type, /* inCollection= */ true);
    }

    /** Returns the candidates, with or without the elements of a type that is declared as {@code Collection}. */
    static Stream<TypeMirror> candidates(TypeMirror type, boolean inCollection) {
        List<? extends TypeMirror> inside = switch (TypeNames.qualified(type)) {
            case "java.util.List", "java.util.Set", "java.util.Map", "java.util.Optional" ->
                ((DeclaredType) type).getTypeArguments();
            case "java.util.Collection" -> inCollection ? ((DeclaredType) type).getTypeArguments() : List.of();
            default ->
                type instanceof ArrayType array && !TypeReader.isEncodedAsIs(array)
                        ? List.of(array.getComponentType())
                        : List.of();
        };
        return Stream.concat(Stream.of(type), inside.stream().flatMap(each -> candidates(each, inCollection)));
    }
}
