package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.ArrayConversion;
import dev.wirecord.processor.conversion.CollectionConversion;
import dev.wirecord.processor.conversion.ListConversion;
import dev.wirecord.processor.conversion.MapConversion;
import dev.wirecord.processor.conversion.Plain;
import dev.wirecord.processor.conversion.SetConversion;
import dev.wirecord.processor.conversion.StructSetConversion;
import dev.wirecord.processor.model.Carrier;
import java.util.List;

/** Maps collections, arrays and maps to Kafka arrays, whose elements are neither arrays nor null. */
final class CollectionTypes {

    private CollectionTypes() {}

    static JavaType list(TypeName name, JavaType element) {
        if (!element.isSupported()) {
            return element.within(name);
        }
        if (!isElement(element)) {
            return JavaType.unsupported(name, TypeHints.wrapInRecord(element));
        }
        if (element.conversion() instanceof Plain) {
            return JavaType.list(name, element);
        }
        JavaType array = element.conversion().wireType().isPrimitive()
                ? JavaType.of(name, Carrier.PRIMITIVE_ARRAY, element.scalar())
                : JavaType.list(name, element);
        return array.convertedBy(new ListConversion(name, element.conversion()));
    }

    static JavaType array(ArrayTypeName name, JavaType element) {
        JavaType list = list(name, element);
        return list.isSupported() ? list.convertedBy(new ArrayConversion(name, element.conversion())) : list;
    }

    static JavaType collection(TypeName name, JavaType element) {
        if (!element.isSupported() || !isElement(element)) {
            return list(name, element);
        }
        JavaType list = listOf(element);
        return list.convertedBy(new CollectionConversion(name, list.conversion()));
    }

    private static JavaType listOf(JavaType element) {
        return list(
                ParameterizedTypeName.get(
                        ClassName.get(List.class), element.name().box()),
                element);
    }

    static JavaType set(TypeName name, JavaType element, ReadContext context, TypeUse use) {
        if (!element.isSupported()) {
            return element.within(name);
        }
        if (element.carrier() == Carrier.STRUCT && isElement(element)) {
            ClassChecks.checkSetElement(context, element, use);
            JavaType list = listOf(element);
            return list.convertedBy(new StructSetConversion(name, list.conversion(), context.isByName()));
        }
        if (!isKey(element)) {
            return JavaType.unsupported(name, keyHint(element, TypeHints.wrapInRecord(element)));
        }
        return JavaType.list(name, element).convertedBy(new SetConversion(name, element.conversion()));
    }

    static JavaType map(TypeName name, JavaType key, JavaType value, TypeUse use, SyntheticStructs synthetic) {
        if (!key.isSupported() || !value.isSupported()) {
            return (key.isSupported() ? value : key).within(name);
        }
        if (!isKey(key)) {
            return JavaType.unsupported(
                    name,
                    keyHint(
                            key,
                            "a List of records with a key and a value in place of " + TypeNames.simple(name)
                                    + ", because the keys of a Map must be scalars"));
        }
        JavaType entry = synthetic.struct(
                use.name() + "Entry",
                use,
                List.of(
                        synthetic.key(key.wireSide(), use.part("Key")),
                        synthetic.field("value", value, use.part("Value"), "")));
        return JavaType.list(name, entry)
                .convertedBy(new MapConversion(name, entry.struct().className(), key.conversion(), value.name()));
    }

    private static boolean isElement(JavaType type) {
        return !type.isArray() && !type.isOptional() && type.carrier() != Carrier.RECORDS;
    }

    private static boolean isKey(JavaType type) {
        return !type.isOptional() && (type.carrier() == Carrier.VALUE || type.carrier() == Carrier.BYTE_BUFFER);
    }

    private static String keyHint(JavaType key, String otherwise) {
        if (key.carrier() == Carrier.BYTE_ARRAY) {
            return "ByteBuffer in place of byte[], which Java compares by identity";
        }
        if (key.conversion().logicalType().kind().isTimeStruct() && !key.isArray()) {
            return otherwise + "; or an adapter that converts " + TypeNames.simple(key.name())
                    + " to a number or a String";
        }
        boolean isWrapper = key.carrier() == Carrier.STRUCT
                && key.conversion() instanceof Plain
                && key.struct() != null
                && key.struct().components().size() == 1
                && isKey(key.struct().components().get(0).type());
        return isWrapper
                ? otherwise + "; or @KafkaValue on " + TypeNames.simple(key.name())
                        + ", if no released message has it as a struct"
                : otherwise;
    }
}
