package dev.wirecord.type;

/**
 * The adapter that keeps the nanoseconds of an {@code Instant} in a message, and encodes it as the struct {@code {Seconds
 * int64, Nanos int32}}. {@link MillisInstant} has Kafka's encoding instead. The processor generates the conversion, so the
 * class has no methods.
 */
public final class ExactInstant {

    private ExactInstant() {}
}
