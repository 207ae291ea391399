package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The records of a message. */
public final class Structs {

    private Structs() {}

    /** Every record of the message once, the message itself first. */
    public static List<StructDeclaration> of(MessageDeclaration message) {
        return of(message.body());
    }

    /** Returns a record and every record in it, each once. */
    static List<StructDeclaration> of(StructDeclaration outermost) {
        Set<StructDeclaration> structs = new LinkedHashSet<>();
        collect(outermost, structs);
        return new ArrayList<>(structs);
    }

    /** Returns the fields of a record with the retired ones first, so that a reused name or tag is reported at the new field. */
    static List<FieldDeclaration> retiredFirst(StructDeclaration struct) {
        return struct.fields().stream()
                .sorted(Comparator.comparing(field -> !struct.retired().contains(field)))
                .toList();
    }

    private static void collect(StructDeclaration struct, Set<StructDeclaration> into) {
        if (into.add(struct)) {
            for (FieldDeclaration field : struct.fields()) {
                if (field.struct() != null) {
                    collect(field.struct(), into);
                }
            }
        }
    }
}
