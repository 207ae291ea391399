package dev.wirecord.processor.check;

import dev.wirecord.processor.conversion.DirectStruct;
import dev.wirecord.processor.conversion.StructOptional;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.ManualSection;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports the times in nullable structs that have {@code type = UINT16} or {@code UINT32}. Codecs write and read such a
 * time as an int32 or int64, but have always skipped it by its unsigned type inside a retired field, so it keeps that
 * type there.
 */
final class UnsignedTimeCheck implements MessageCheck {

    private static final String SEPARATE_RECORDS =
            "If live fields use the same records, first give the retired field its own copies of them. ";

    @Override
    public void check(MessageDeclaration message, Diagnostics diagnostics) {
        check(message.body(), diagnostics);
    }

    /** Checks a record and every record in it. */
    static void check(StructDeclaration outermost, Diagnostics diagnostics) {
        for (StructDeclaration struct : Structs.live(outermost)) {
            struct.components().forEach(field -> noteIgnored(field, diagnostics));
            for (FieldDeclaration retired : struct.retired()) {
                withNestedFields(retired).forEach(field -> noteRetired(field, retired, diagnostics));
            }
        }
    }

    private static void noteIgnored(FieldDeclaration field, Diagnostics diagnostics) {
        if (DirectStruct.in(field.type().conversion()) instanceof StructOptional optional && optional.ignoresType()) {
            FieldDeclaration value = field.struct().components().get(0);
            diagnostics.report(
                    value.wireType().anchor(),
                    TypeProblem.WIRE_TYPE_IGNORED,
                    value.wireType().value(),
                    field.component(),
                    value.type().scalar().kafkaName(),
                    KafkaTypes.withoutPackages(optional.inner().javaType().toString()),
                    ManualSection.UNSIGNED_TIMES.see());
        }
    }

    private static void noteRetired(FieldDeclaration field, FieldDeclaration retired, Diagnostics diagnostics) {
        if (field.type().ignoresWireType()) {
            FieldDeclaration value = field.struct().components().get(0);
            boolean isNested = !field.equals(retired);
            diagnostics.report(
                    retired.anchor(),
                    TypeProblem.RETIRED_UNSIGNED_TIME,
                    KafkaTypes.scalar(value).kafkaName(),
                    isNested ? "`" + field.component() + "` in " + retired.component() : field.component(),
                    value.type().scalar().kafkaName(),
                    isNested ? SEPARATE_RECORDS : "",
                    ManualSection.UNSIGNED_TIMES.see());
        }
    }

    private static Stream<FieldDeclaration> withNestedFields(FieldDeclaration field) {
        List<StructDeclaration> structs = field.struct() == null ? List.of() : Structs.of(field.struct());
        return Stream.concat(Stream.of(field), structs.stream().flatMap(struct -> struct.fields().stream()));
    }
}
