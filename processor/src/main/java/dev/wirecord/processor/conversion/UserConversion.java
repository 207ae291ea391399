package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A conversion through the program's or the JDK's code to another supported type. That code may reject the field's default. */
public sealed interface UserConversion extends Conversion permits WrapperConversion, AdapterConversion, JdkConversion {

    /** Returns the conversion of the other type. */
    Conversion inner();

    /** Returns the class that has the code. */
    ClassName owner();

    /** Emits an expression that converts a value to the other type. */
    CodeBlock unwrap(CodeBlock value, CodeScope scope);

    /** Emits an expression that converts a value from the other type. */
    CodeBlock wrap(CodeBlock value, CodeScope scope);

    /** Emits a null check for the result of one of the owner's methods. A null would be written as a null field. */
    default CodeBlock nonNull(CodeBlock result, TypeName type, String method) {
        return type.isPrimitive()
                ? result
                : CodeBlock.of(
                        "$T.requireNonNull($L,$W$S)",
                        Objects.class,
                        result,
                        owner().simpleName() + "." + method + " returned null");
    }

    @Override
    default TypeName wireType() {
        return inner().wireType();
    }

    @Override
    default CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return inner().toWire(unwrap(value, scope), scope);
    }

    @Override
    default CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return wrap(inner().fromWire(wire, scope), scope);
    }

    @Override
    default CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return wrap(inner().defaultValue(field, wire, scope), scope);
    }

    @Override
    default String wireText(String text) {
        return inner().wireText(text);
    }

    @Override
    default Optional<String> whyNoDefault(@Nullable String text) {
        return inner().whyNoDefault(text);
    }

    @Override
    default Optional<String> emptyText() {
        return inner().emptyText();
    }

    @Override
    default LogicalType logicalType() {
        return inner().logicalType();
    }

    @Override
    default List<ClassName> userClasses() {
        return Stream.concat(Stream.of(owner()), inner().userClasses().stream()).toList();
    }
}
