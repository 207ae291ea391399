package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;

/** A time or duration as a synthetic struct: the seconds, the nanoseconds, and an offset or zone if it has one. */
public record TimeStructConversion(Form form, ClassName wireType) implements Conversion {

    private static final ClassName TIMES = ClassName.get("dev.wirecord.codec", "TimeConversions");

    /** The times that are structs. */
    public enum Form {
        INSTANT(Instant.class, Kind.INSTANT),
        LOCAL(LocalDateTime.class, Kind.LOCAL_DATE_TIME),
        OFFSET(OffsetDateTime.class, Kind.OFFSET_DATE_TIME),
        ZONED(ZonedDateTime.class, Kind.ZONED_DATE_TIME),
        DURATION(Duration.class, Kind.DURATION);

        private final Class<?> type;
        private final Kind kind;

        Form(Class<?> type, Kind kind) {
            this.type = type;
            this.kind = kind;
        }

        /** Returns the Java type. */
        public ClassName type() {
            return ClassName.get(type);
        }
    }

    @Override
    public TypeName javaType() {
        return form.type();
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        CodeBlock parts = switch (form) {
            case INSTANT -> CodeBlock.of("value.getEpochSecond(), value.getNano()");
            case DURATION -> CodeBlock.of("value.getSeconds(), value.getNano()");
            // Error Prone warns about getNano without getSecond, and programs may run it on generated code.
            case LOCAL ->
                CodeBlock.of(
                        "value.toEpochSecond($T.UTC),$Wvalue.get($T.NANO_OF_SECOND)",
                        ZoneOffset.class,
                        ChronoField.class);
            case OFFSET -> CodeBlock.of("value.toEpochSecond(), value.getNano(),$Wvalue.getOffset().getTotalSeconds()");
            case ZONED -> CodeBlock.of("value.toEpochSecond(), value.getNano(),$W$T.zoneId(value)", TIMES);
        };
        CodeBlock body = CodeBlock.builder()
                .addStatement("return new $T($L)", wireType, parts)
                .build();
        return CodeBlock.of(
                "$N($L)", scope.method(form.type().simpleName() + "ToWire", wireType, javaType(), body), value);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        CodeBlock rest = switch (form) {
            case INSTANT, DURATION, LOCAL -> CodeBlock.of("");
            case OFFSET -> CodeBlock.of(", $L.offsetSeconds()", wire);
            case ZONED -> CodeBlock.of(", $L.zone()", wire);
        };
        return CodeBlock.of(
                "$1T.to$2L($3L.seconds(), $3L.nanos()$4L)", TIMES, form.type().simpleName(), wire, rest);
    }

    @Override
    public boolean acceptsAllValues() {
        return true;
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return switch (form) {
            case INSTANT -> CodeBlock.of("$T.EPOCH", Instant.class);
            case DURATION -> CodeBlock.of("$T.ZERO", Duration.class);
            case LOCAL -> CodeBlock.of("$T.EPOCH.atStartOfDay()", LocalDate.class);
            case OFFSET -> CodeBlock.of("$T.EPOCH.atOffset($T.UTC)", Instant.class, ZoneOffset.class);
            case ZONED -> CodeBlock.of("$T.EPOCH.atZone($T.UTC)", Instant.class, ZoneOffset.class);
        };
    }

    @Override
    public String wireText(String text) {
        throw new IllegalArgumentException("this " + form.type().simpleName() + " is a struct, whose default is "
                + (form == Form.DURATION ? "zero" : "the start of 1970") + ", or null if it is `nullable`");
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(form.kind);
    }
}
