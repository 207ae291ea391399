package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of a message that are one enum name on the wire. Most are read and written as an {@link EnumField}; the
 * others, such as a map key or the value of a wrapper, pass through their name as a string.
 */
final class EnumFields {

    private final IdentityHashMap<FieldModel, EnumField> direct = new IdentityHashMap<>();
    private final HelperMethods scope;

    EnumFields(MessageModel message, HelperMethods scope) {
        this.scope = scope;
        for (StructModel owner : message.structs()) {
            for (FieldModel field : owner.fields()) {
                EnumField.of(field, owner, message).ifPresent(found -> direct.put(field, found));
            }
        }
    }

    Optional<EnumField> find(FieldModel field) {
        return Optional.ofNullable(direct.get(field));
    }

    /** Returns the default of an {@link EnumField}, as it is read and written. */
    Optional<CodeBlock> defaultValue(FieldModel field) {
        return find(field).map(each -> each.defaultValue(field.schema(), scope));
    }

    /** Returns the expression that reads a compact field, if that is one enum name. */
    Optional<CodeBlock> read(FieldModel field, boolean nullable) {
        return find(field)
                .map(each -> each.read(nullable, scope.tables()))
                .or(() -> names(field)
                        .map(table -> CodeBlock.of("$L.read$L(in)", table, Encodings.prefix(false, nullable))));
    }

    /** Returns the constant that writes a compact field, if that is one enum name. */
    Optional<CodeBlock> writer(FieldModel field) {
        return find(field).map(each -> scope.enumCodec(each.constants())).or(() -> names(field));
    }

    private Optional<CodeBlock> names(FieldModel field) {
        Set<String> constants = field.conversion().logicalType().names();
        return field.isArray() || field.struct() != null || constants.isEmpty()
                ? Optional.empty()
                : Optional.of(scope.tables().names(constants));
    }
}
