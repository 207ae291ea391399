package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.processor.conversion.DecimalConversion;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.RecordAccess;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.ScalarType;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares the structs that stand for decimals, map entries, optional numbers and sealed interfaces in one message. */
final class SyntheticStructs {

    private static final String CLASS_SUFFIX = "Struct";

    private final ClassName codec;
    private final String flexible;
    private final Set<String> reserved = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> used = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<TypeName, JavaType> shared = new HashMap<>();

    SyntheticStructs(ClassName record, String flexible) {
        this.codec = StructModel.generatedName(record, "Codec");
        this.flexible = flexible.equals("none") ? "0+" : flexible;
    }

    /** Reserves the names of the message's records. Returns true if one was already used, and the message must be read again. */
    boolean reserve(Collection<StructDeclaration> records) {
        for (StructDeclaration record : records) {
            reserved.addAll(ReservedNames.generatedFor(record.name().value()));
            if (!record.isSealedEvent()) {
                reserved.add(record.className().simpleName());
            }
            unqualifiedClasses(record)
                    .filter(name -> name.endsWith(CLASS_SUFFIX))
                    .forEach(reserved::add);
        }
        boolean clashes = used.stream().anyMatch(reserved::contains);
        used.clear();
        shared.clear();
        return clashes;
    }

    /** Returns the converted classes in the default package, which a nested class of the codec would make unreachable. */
    private static Stream<String> unqualifiedClasses(StructDeclaration struct) {
        return struct.fields().stream()
                .flatMap(field -> Stream.concat(
                        field.type().conversion().userClasses().stream()
                                .filter(type -> type.packageName().isEmpty())
                                .map(type -> type.topLevelClassName().simpleName()),
                        Stream.ofNullable(field.struct())
                                .filter(StructDeclaration::synthetic)
                                .flatMap(SyntheticStructs::unqualifiedClasses)));
    }

    /** Reads a type once, so that all of its fields share one struct. */
    JavaType shared(TypeName type, Supplier<JavaType> reader) {
        // Not computeIfAbsent: the reader may add other types.
        JavaType known = shared.get(type);
        if (known == null) {
            known = reader.get();
            shared.put(type, known);
        }
        return known;
    }

    JavaType decimal(TypeUse use) {
        return shared(ClassName.get(BigDecimal.class), () -> {
            JavaType scale = JavaType.of(TypeName.INT, Carrier.VALUE, ScalarType.INT32);
            JavaType unscaled = JavaType.of(ArrayTypeName.of(TypeName.BYTE), Carrier.BYTE_ARRAY, ScalarType.BYTES);
            JavaType struct = struct(
                    "Decimal",
                    use,
                    List.of(
                            field(
                                    "scale",
                                    scale,
                                    use.part(""),
                                    "The number is Unscaled times 10 to the power of -Scale."),
                            field("unscaled", unscaled, use.part(""), "Big-endian two's complement; empty for zero.")));
            return struct.convertedBy(new DecimalConversion());
        });
    }

    /** Declares a struct with the given name, or with a number after it if that is taken. */
    JavaType struct(String preferred, TypeUse use, List<FieldDeclaration> fields) {
        String base = TypeNames.kafkaName(preferred);
        String name = base;
        for (int i = 2; ReservedNames.isStruct(name) || classNames(name).anyMatch(this::isTaken); i++) {
            name = base + i;
        }
        classNames(name).forEach(used::add);
        ClassName className = codec.nestedClass(name + CLASS_SUFFIX);
        return JavaType.struct(
                className,
                new StructDeclaration(
                        null,
                        className,
                        use.anchor(),
                        implied(name, use),
                        implied("0+", use),
                        false,
                        fields,
                        List.of(),
                        "",
                        RecordAccess.GENERATED,
                        true));
    }

    private static Stream<String> classNames(String struct) {
        return Stream.of(struct, struct + CLASS_SUFFIX, struct + "Collection");
    }

    private boolean isTaken(String name) {
        return reserved.contains(name) || used.contains(name);
    }

    /** Declares a field of all versions, with the {@code type} and {@code entityType} of {@code use}. */
    FieldDeclaration field(String component, JavaType type, TypeUse use, String about) {
        return field(component, type, use, -1, false, about);
    }

    private FieldDeclaration field(String component, JavaType type, TypeUse use, int tag, boolean isKey, String about) {
        String versions = tag < 0 ? "0+" : flexible;
        boolean isNullable = tag >= 0 || type.isOptional();
        return new FieldDeclaration(
                component,
                use.anchor(),
                type,
                type.struct(),
                implied(TypeNames.kafkaName(component), use),
                implied(versions, use),
                implied(null, use),
                implied(null, use),
                implied(tag, use),
                implied(isNullable ? versions : "none", use),
                implied(isNullable ? "null" : null, use),
                false,
                implied(isKey, use),
                use.wireType(),
                use.entityType(),
                implied(null, use),
                about,
                tag < 0 ? type.conversion().logicalType() : LogicalType.of(Kind.UNION_CASE),
                /* required= */ null);
    }

    FieldDeclaration key(JavaType type, TypeUse use) {
        return field("key", type, use, -1, true, "");
    }

    /** Declares a case of a union: a nullable field that is tagged in all flexible versions. */
    FieldDeclaration tagged(String component, JavaType type, TypeUse use, int tag, String about) {
        return field(component, type, use, tag, false, about);
    }

    private static <T> Located<T> implied(@Nullable T value, TypeUse use) {
        return new Located<>(value, use.anchor(), false);
    }
}
