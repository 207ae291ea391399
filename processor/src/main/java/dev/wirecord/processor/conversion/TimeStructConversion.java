package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/** A time or duration as a synthetic struct: the seconds, the nanoseconds, and an offset or zone if it has one. */
public record TimeStructConversion(Form form) implements IdentityStruct {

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
    public CodeBlock emptyStruct() {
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
