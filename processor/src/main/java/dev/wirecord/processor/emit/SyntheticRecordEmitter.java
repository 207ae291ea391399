package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.processor.conversion.CodeScope;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import java.util.List;
import javax.lang.model.element.Modifier;

/** Emits the private records that carry the entries of maps between its conversions and its read and write methods. */
final class SyntheticRecordEmitter {

    private SyntheticRecordEmitter() {}

    static List<TypeSpec> emit(MessageModel message) {
        return message.structs().stream()
                .filter(struct -> struct.synthetic() && struct.direct() == null)
                .map(SyntheticRecordEmitter::record)
                .toList();
    }

    private static TypeSpec record(StructModel struct) {
        MethodSpec.Builder components = MethodSpec.constructorBuilder();
        struct.fields().forEach(field -> components.addParameter(field.javaType(), field.component()));
        return TypeSpec.recordBuilder(struct.className().simpleName())
                .addAnnotation(WirecordGenerated.class)
                .addModifiers(Modifier.PRIVATE)
                .recordConstructor(components.build())
                .addSuperinterface(ParameterizedTypeName.get(ClassName.get(Comparable.class), struct.className()))
                .addMethod(compareKeys(struct))
                .build();
    }

    private static MethodSpec compareKeys(StructModel entry) {
        TypeName key = entry.field("key").wireType();
        return MethodSpec.methodBuilder("compareTo")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(TypeName.INT)
                .addParameter(entry.className(), "other")
                .addStatement(
                        "return $T.compare(key, other.key)", key.isPrimitive() ? key.box() : CodeScope.CONVERSIONS)
                .build();
    }
}
