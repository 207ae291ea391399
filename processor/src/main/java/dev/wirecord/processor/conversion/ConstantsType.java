package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The enum or sealed interface that declares the constants or cases of a field.
 *
 * @param fallback the simple name of its {@code @KafkaUnknown} constant or record, if it has one
 */
public record ConstantsType(ClassName name, @Nullable String fallback) {

    /** Finds the type at any depth of a conversion. */
    public static Optional<ConstantsType> of(Conversion outermost) {
        for (Conversion each = outermost; each != null; each = AdapterNames.inner(each)) {
            Conversion constants = each instanceof OpenEnumConversion open ? open.constants() : each;
            if (constants instanceof EnumConversion coded) {
                return Optional.of(new ConstantsType(coded.javaType(), coded.fallback()));
            }
            if (constants instanceof NamedEnumConversion named) {
                return Optional.of(new ConstantsType(named.javaType(), named.fallback()));
            }
            if (constants instanceof SealedConversion sealed) {
                SealedConversion.Case fallback = sealed.fallback();
                return Optional.of(new ConstantsType(
                        sealed.javaType(),
                        fallback == null ? null : fallback.type().simpleName()));
            }
        }
        return Optional.empty();
    }
}
