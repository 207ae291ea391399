package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The records of a message. */
public final class Structs {

    private Structs() {}

    /** Every record of the message once, the message itself first. */
    public static List<StructDeclaration> of(MessageDeclaration message) {
        return of(message.body());
    }

    /** Returns a record and every record in it, each once. */
    static List<StructDeclaration> of(StructDeclaration outermost) {
        return reachable(outermost, StructDeclaration::fields);
    }

    /** Returns a record and the records that its codec reads and writes, without those that only retired fields use. */
    static List<StructDeclaration> live(StructDeclaration outermost) {
        return reachable(outermost, StructDeclaration::components);
    }

    private static List<StructDeclaration> reachable(
            StructDeclaration outermost, Function<StructDeclaration, List<FieldDeclaration>> fields) {
        Set<StructDeclaration> structs = new LinkedHashSet<>();
        collect(outermost, fields, structs);
        return new ArrayList<>(structs);
    }

    /** Returns the fields of a record with the retired ones first, so that a reused name or tag is reported at the new field. */
    static List<FieldDeclaration> retiredFirst(StructDeclaration struct) {
        return struct.fields().stream()
                .sorted(Comparator.comparing(field -> !struct.retired().contains(field)))
                .toList();
    }

    private static void collect(
            StructDeclaration struct,
            Function<StructDeclaration, List<FieldDeclaration>> fields,
            Set<StructDeclaration> into) {
        if (into.add(struct)) {
            for (FieldDeclaration field : fields.apply(struct)) {
                if (field.struct() != null) {
                    collect(field.struct(), fields, into);
                }
            }
        }
    }
}
