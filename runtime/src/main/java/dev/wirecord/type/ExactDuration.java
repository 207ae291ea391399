package dev.wirecord.type;

/**
 * The adapter that keeps the nanoseconds of a {@code Duration} in a message, and encodes it as the struct {@code {Seconds
 * int64, Nanos int32}}. {@link MillisDuration} has Kafka's encoding instead. The processor generates the conversion, so the
 * class has no methods.
 */
public final class ExactDuration {

    private ExactDuration() {}
}
