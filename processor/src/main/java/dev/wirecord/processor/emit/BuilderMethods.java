package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.processor.model.StructModel;
import javax.lang.model.element.Modifier;

/** Emits {@code builder()} and {@code toBuilder()} of an imported record, except where a component has the name. */
final class BuilderMethods {

    private BuilderMethods() {}

    static void add(TypeSpec.Builder record, StructModel struct) {
        ClassName builder = struct.generatedName("Builder");
        if (!struct.components().contains("builder")) {
            record.addMethod(MethodSpec.methodBuilder("builder")
                    .addJavadoc("Returns a builder with every component at its default.\n")
                    .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                    .returns(builder)
                    .addStatement("return new $T()", builder)
                    .build());
        }
        if (!struct.components().contains("toBuilder")) {
            record.addMethod(MethodSpec.methodBuilder("toBuilder")
                    .addJavadoc("Returns a builder with the components of this record.\n")
                    .addModifiers(Modifier.PUBLIC)
                    .returns(builder)
                    .addStatement("return $T.from(this)", builder)
                    .build());
        }
    }
}
