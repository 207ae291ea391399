package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.TimeStructConversion;
import dev.wirecord.processor.conversion.TimeStructConversion.Form;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.schema.ScalarType;
import java.util.List;

/** Declares the structs of times that keep their nanoseconds. All fields of one type share a struct. */
final class TimeStructs {

    private TimeStructs() {}

    static JavaType read(Form form, TypeUse use, SyntheticStructs synthetic) {
        return synthetic.shared(form.type(), () -> {
            JavaType struct = synthetic.struct(form.type().simpleName(), use, fields(form, use.part(""), synthetic));
            return struct.convertedBy(new TimeStructConversion(form));
        });
    }

    private static List<FieldDeclaration> fields(Form form, TypeUse use, SyntheticStructs synthetic) {
        JavaType int64 = JavaType.of(TypeName.LONG, Carrier.VALUE, ScalarType.INT64);
        JavaType int32 = JavaType.of(TypeName.INT, Carrier.VALUE, ScalarType.INT32);
        JavaType string = JavaType.of(ClassName.get(String.class), Carrier.VALUE, ScalarType.STRING);
        String about = switch (form) {
            case INSTANT, OFFSET, ZONED -> "Seconds since 1970-01-01T00:00Z.";
            case LOCAL -> "Seconds since 1970-01-01T00:00, without a zone.";
            case DURATION -> "Seconds of the duration, rounded down.";
        };
        FieldDeclaration seconds = synthetic.field("seconds", int64, use, about);
        FieldDeclaration nanos =
                synthetic.field("nanos", int32, use, "Nanoseconds of the second, from 0 to 999999999.");
        return switch (form) {
            case INSTANT, DURATION, LOCAL -> List.of(seconds, nanos);
            case OFFSET ->
                List.of(seconds, nanos, synthetic.field("offsetSeconds", int32, use, "Seconds ahead of UTC."));
            case ZONED -> List.of(seconds, nanos, synthetic.field("zone", string, use, "The zone id; empty for UTC."));
        };
    }
}
