package dev.wirecord.processor.declaration;

import dev.wirecord.processor.conversion.TextConversion;
import dev.wirecord.processor.conversion.TimeStructConversion.Form;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.TypeProblem;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.schema.ScalarType;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import javax.lang.model.type.TypeMirror;

/**
 * {@code ExactInstant} or {@code LongText}. Unlike a program's own adapter, each gives its field a logical type.
 *
 * @param target the type that it converts
 */
record BuiltInAdapter(
        ReadContext context, Located<TypeMirror> adapter, Class<?> target, Function<TypeUse, JavaType> reader)
        implements Adapter {

    /** Returns the built-in adapter that a component names; empty for any other class. */
    static Optional<Adapter> of(ReadContext context, Located<TypeMirror> adapter, SyntheticStructs synthetic) {
        return switch (TypeNames.qualified(adapter.value())) {
            case "dev.wirecord.type.ExactInstant" ->
                Optional.of(new BuiltInAdapter(
                        context, adapter, Instant.class, use -> TimeStructs.read(Form.INSTANT, use, synthetic)));
            case "dev.wirecord.type.LongText" ->
                Optional.of(new BuiltInAdapter(context, adapter, String.class, use -> text()));
            default -> Optional.empty();
        };
    }

    private static JavaType text() {
        TextConversion conversion = new TextConversion();
        return JavaType.of(conversion.wireType(), Carrier.BYTE_BUFFER, ScalarType.BYTES)
                .convertedBy(conversion);
    }

    @Override
    public boolean matches(TypeMirror type) {
        return TypeNames.qualified(type).equals(target.getName());
    }

    @Override
    public JavaType read(TypeMirror type, TypeUse use) {
        return reader.apply(use);
    }

    @Override
    public void reportNoMatch(TypeMirror type) {
        context.report(
                adapter.anchor(),
                TypeProblem.ADAPTER_TARGET,
                TypeNames.simple(adapter.value()),
                target.getSimpleName(),
                TypeNames.simple(type));
    }
}
