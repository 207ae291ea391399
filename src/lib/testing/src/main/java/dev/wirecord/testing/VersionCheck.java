package dev.wirecord.testing;

import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks single values in one version of a codec. */
final class VersionCheck<T> {

    private final VersionedCodec<T> codec;
    private final MessageSchema schema;
    // The struct that describes the Java value; for a sealed event, that of its only field.
    private final @Nullable StructSchema javaStruct;
    private final int version;
    private final FailureReport report;

    VersionCheck(VersionedCodec<T> codec, FailureReport report) {
        this.codec = codec;
        this.schema = codec.codec().schema();
        boolean isSealedEvent = Modifier.isAbstract(codec.codec().recordType().getModifiers())
                && codec.codec().recordType().isSealed()
                && schema.body().fields().size() == 1;
        this.javaStruct = isSealedEvent ? schema.body().fields().get(0).struct() : schema.body();
        this.version = codec.version();
        this.report = report;
    }

    /** Checks that a record equals its decoded copy, and that the copy has the same encoding. */
    Sample<T> check(T value, String origin) throws RejectedValueException {
        byte[] bytes = encode(value, origin);
        FieldValues wire = read(bytes, origin);
        T copy = require(() -> codec.decode(bytes), origin + " was encoded, but cannot be decoded");
        compareWithCopy(value, wire, copy, origin);
        return new Sample<>(value, origin, version, wire);
    }

    private void compareWithCopy(T value, FieldValues wire, T copy, String origin) {
        RecordComparison records = new RecordComparison(javaStruct, version, value, copy);
        String problem = origin + " changed in a round trip";
        // A record that is closed to reflection differs only as a whole; its encoding may still show the field.
        requireNone(
                records.differences().stream()
                        .filter(each -> !each.path().isEmpty())
                        .toList(),
                problem);
        if (!records.hasDroppedField()) {
            byte[] again = require(() -> codec.encode(copy), "the decoded copy of " + origin + " cannot be encoded");
            requireNone(WireComparison.compare(schema.body(), version, wire, version, read(again, origin)), problem);
        }
        requireNone(records.differences(), problem);
    }

    /** Checks the record that the wire values decode to, and its {@link Variant}s. */
    Sample<T> checkWireValues(FieldValues values, String origin) throws RejectedValueException {
        T value = decodeOrReject(ValueWriter.write(schema, version, values));
        Sample<T> sample = check(value, origin);
        Variant.of(value, schema.body(), values).forEach(variant -> checkVariant(sample, variant));
        return sample;
    }

    private void checkVariant(Sample<T> original, Variant variant) {
        Sample<T> changed;
        try {
            changed = check(codec.codec().recordType().cast(variant.value()), original.origin());
        } catch (RejectedValueException e) {
            // The wire value need not be valid input for the component's adapter.
            return;
        }
        List<Difference> inRecord =
                new RecordComparison(javaStruct, version, original.value(), changed.value()).differences();
        List<Difference> onWire =
                WireComparison.compare(schema.body(), version, original.wire(), version, changed.wire());
        if (inRecord.stream().anyMatch(variant::covers) && onWire.stream().noneMatch(variant::covers)) {
            requireNone(
                    onWire,
                    "changing " + variant.path() + " in " + original.origin() + " changed another field on the wire");
        }
    }

    /**
     * Checks that a value from another version round-trips, with the same wire values in the fields that both have. This
     * finds faults that this version's own decoded values cannot show, such as a swap in both directions.
     */
    void checkAgreesWith(Sample<T> other) {
        String origin = other.origin() + " of v" + other.version();
        FieldValues wire;
        try {
            byte[] bytes = encode(other.value(), origin);
            wire = read(bytes, origin);
            compareWithCopy(other.value(), wire, decodeOrReject(bytes), origin);
        } catch (RejectedValueException e) {
            // Only the other version accepts the value.
            return;
        }
        requireNone(
                WireComparison.compare(schema.body(), other.version(), other.wire(), version, wire),
                origin + " has a different wire value in v" + version);
    }

    private byte[] encode(T value, String origin) throws RejectedValueException {
        try {
            return codec.encode(value);
        } catch (UnsupportedVersionException | InvalidValueException e) {
            throw new RejectedValueException(e);
        } catch (RuntimeException e) {
            throw report.error(version, origin + " cannot be encoded", e);
        }
    }

    private T decodeOrReject(byte[] bytes) throws RejectedValueException {
        try {
            return codec.decode(bytes);
        } catch (RuntimeException | AssertionError e) {
            // Constructors may throw anything, and may validate with assert.
            throw new RejectedValueException(e);
        }
    }

    private FieldValues read(byte[] bytes, String origin) {
        return require(
                () -> ValueReader.read(schema, version, ByteBuffer.wrap(bytes)),
                "the encoding of " + origin + " does not match the schema");
    }

    private <R> R require(Supplier<R> step, String problem) {
        try {
            return step.get();
        } catch (RuntimeException | AssertionError e) {
            throw report.error(version, problem, e);
        }
    }

    private void requireNone(List<Difference> differences, String problem) {
        if (!differences.isEmpty()) {
            throw report.mismatch(version, problem, differences.get(0));
        }
    }
}
