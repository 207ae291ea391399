package dev.wirecord.type;

/**
 * The adapter that keeps the nanoseconds of an {@code Instant}, which is otherwise truncated to milliseconds. With
 * {@code @KafkaField(adapter = ExactInstant.class)}, the field is the struct {@code {Seconds int64, Nanos int32}}. The processor
 * generates the conversion, so the class has no methods.
 */
public final class ExactInstant {

    private ExactInstant() {}
}
