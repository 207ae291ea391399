package dev.wirecord.processor.lock;

import dev.wirecord.processor.compiler.Initializer;
import dev.wirecord.processor.conversion.AdapterNames;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.ScalarType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Finds {@link JavaFacts#missing}, which depends on initializers and is therefore not in the model. */
final class MissingValueFacts {

    private MissingValueFacts() {}

    /** Returns the fields of a struct with that fact, at every depth. */
    static List<LockedField> addTo(
            List<LockedField> fields,
            StructDeclaration struct,
            StructModel model,
            Function<FieldDeclaration, Initializer> initializers) {
        List<FieldDeclaration> declarations = struct.fields();
        List<FieldModel> models = model.schemaFields();
        List<LockedField> result = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            LockedField field = fields.get(i);
            FieldDeclaration declaration = declarations.get(i);
            if (field.facts().retired()) {
                result.add(field);
                continue;
            }
            String missing = valueOf(models.get(i), declaration, struct, initializers);
            List<LockedField> members = declaration.struct() == null
                    ? field.fields()
                    : addTo(field.fields(), declaration.struct(), models.get(i).struct(), initializers);
            result.add(field.with(field.meaning(), field.facts().withMissing(missing), members));
        }
        return result;
    }

    private static String valueOf(
            FieldModel field,
            FieldDeclaration declaration,
            StructDeclaration struct,
            Function<FieldDeclaration, Initializer> initializers) {
        FieldModel required = field.required();
        // An array can have no other default than empty, and the default of a struct is that of its members.
        if (required == null || required.isArray() || required.struct() != null) {
            return "";
        }
        if (required.scalar() == ScalarType.BYTES) {
            return LockedLayouts.text("");
        }
        if (!struct.keepsInitializer(declaration)) {
            return LockedLayouts.text(required.schema().scalarDefault());
        }
        // An initializer has the Java type, whose wire value only the adapter knows.
        if (!AdapterNames.of(required.conversion()).isEmpty()) {
            return "";
        }
        Initializer initializer = initializers.apply(declaration);
        return initializer.isZero()
                ? LockedLayouts.text(required.schema().scalarDefault())
                : initializer.constant().map(text -> normalize(text, required)).orElse("");
    }

    private static String normalize(String constant, FieldModel field) {
        try {
            return LockedLayouts.text(
                    DefaultValues.parse(field.scalar(), field.conversion().wireText(constant)));
        } catch (IllegalArgumentException e) {
            // The constant is outside the range of an unsigned type, so it is no default that a lock could have.
            return "";
        }
    }
}
