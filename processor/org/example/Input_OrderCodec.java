package org.example;

import dev.wirecord.codec.ClassValues;
import dev.wirecord.codec.Conversions;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.ScalarStructs;
import dev.wirecord.io.ArrayReader;
import dev.wirecord.io.ArrayWriter;
import dev.wirecord.io.Output;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.ObjectList;
import dev.wirecord.type.TaggedFields;
import dev.wirecord.type.TaggedFieldsCollector;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.annotation.processing.Generated;

/**
 * Reads and writes {@link Input.Order}.
 *
 * <pre>
 * versions  1
 * coupon    tag 3, COMPACT_STRING?
 * labels    tag 2, COMPACT_ARRAY of STRING
 * notes     tag 0, COMPACT_ARRAY? of STRING
 * paidAt    tag 1, Instant?
 *
 * Instant
 * versions  1
 * seconds   INT64
 * nanos     INT32
 * </pre>
 */
@SuppressWarnings("exports")
@Generated("dev.wirecord.processor.CodecProcessor")
public final class Input_OrderCodec extends MessageCodec<Input.Order> {
    /**
     * The one instance.
     */
    public static final MessageCodec<Input.Order> INSTANCE = new Input_OrderCodec();

    private Input_OrderCodec() {
        super(
                Input.Order.class,
                "Order",
                MessageType.DATA,
                MessageSchema.NO_API_KEY,
                Versions.range(1, 1),
                Versions.from(0),
                Versions.range(1, 1));
        // With these resolved, the JIT inlines the constructors and accessors of the records.
        resolve(Optional.class, String.class, List.class, Instant.class, TaggedFields.class);
    }

    @Override
    protected Input.Order readMessage(dev.wirecord.io.Input in, int version) {
        return readVersion1(in);
    }

    @Override
    protected int writeMessage(Output out, int at, Input.Order message, int version) {
        return writeVersion1(out, at, message);
    }

    private static Input.Order readVersion1(dev.wirecord.io.Input in) {

        List<String> notes = null;
        Instant paidAt = null;
        List<String> labels = ObjectList.of();
        String coupon = null;
        TaggedFieldsCollector unknown = TaggedFieldsCollector.NONE;
        for (int left = in.readTaggedFieldCount(), tag = -1; left > 0; left--) {
            tag = in.readTag(tag);
            int end = in.readTaggedFieldEndIndex();
            switch (tag) {
                case 0 -> notes = ArrayReader.readCompactStringList(in, in.readCompactNullableArrayLength());
                case 1 -> paidAt = ScalarStructs.TAGGED.readNullableInstant(in);
                case 2 -> labels = ArrayReader.readCompactStringList(in, in.readCompactArrayLength());
                case 3 -> coupon = in.readCompactNullableString();
                default -> unknown = unknown.add(in, tag, end);
            }
            in.requireTaggedFieldEndIndex(tag, end);
        }
        return newOrder(decodeCoupon(coupon), labels, notes, paidAt, unknown.toTaggedFields());
    }

    private static int writeVersion1(Output out, int at, Input.Order message) {
        requireRepresentable(message);
        String wireCoupon = encodeCoupon(couponField(message));

        boolean hasNotes = notesField(message) != null;
        boolean hasPaidAt = paidAtField(message) != null;
        boolean hasLabels = labelsField(message) == null || !labelsField(message).isEmpty();
        boolean hasCoupon = wireCoupon != null;
        at = out.putUnsignedVarint(at, (hasNotes ? 1 : 0) + (hasPaidAt ? 1 : 0)
                + (hasLabels ? 1 : 0) + (hasCoupon ? 1 : 0)
                + emptyIfNull(unknownField(message)).size());
        if (hasNotes) {
            int start = out.beginTaggedField(at, 0);
            at = start;
            at = ArrayWriter.putCompactStringList(out, at, notesField(message));
            at = out.endTaggedField(start, at);
        }
        if (hasPaidAt) {
            int start = out.beginTaggedField(at, 1);
            at = start;
            at = ScalarStructs.TAGGED.putNullableInstant(out, at, paidAtField(message));
            at = out.endTaggedField(start, at);
        }
        if (hasLabels) {
            int start = out.beginTaggedField(at, 2);
            at = start;
            at = ArrayWriter.putCompactStringList(out, at, labelsField(message));
            at = out.endTaggedField(start, at);
        }
        if (hasCoupon) {
            int start = out.beginTaggedField(at, 3);
            at = start;
            at = out.putCompactNullableString(at, wireCoupon);
            at = out.endTaggedField(start, at);
        }
        return emptyIfNull(unknownField(message)).put(out, at, 4);
    }

    /**
     * Refuses what the version cannot carry, rather than dropping it.
     */
    private static void requireRepresentable(Input.Order message) {
        requireNonNull(message, "Order");
        if (message.getClass() != Input.Order.class) {
            throw ClassValues.subclass("Order", Input.Order.class, message);
        }
        requireNonNull(couponField(message), "coupon");
        requireNonNull(labelsField(message), "labels");
    }

    @Override
    protected int nextCandidateVersion(Input.Order message, int version, int reference) {
        return nextCandidateForOrder(message, version);
    }

    private static int nextCandidateForOrder(Input.Order value, int version) {
        if (!emptyIfNull(unknownField(value)).existIn(version)) {
            return version + 1;
        }
        return version;
    }

    private static Optional<String> decodeCoupon(String value) {
        return value == null ? Optional.empty() : Optional.of(value);
    }

    private static String encodeCoupon(Optional<String> value) {
        try {
            return value.isEmpty() ? null : value.orElseThrow();
        } catch (RuntimeException e) {
            throw Conversions.rejected("Order", "coupon", e);
        }
    }

    private static Input.Order newOrder(Optional<String> coupon, List<String> labels,
            List<String> notes, Instant paidAt, TaggedFields unknown) {
        Input.Order instance = new Input.Order();
        instance.coupon = coupon;
        instance.labels = ClassValues.mutableList(labels);
        instance.notes = ClassValues.mutableList(notes);
        instance.paidAt = paidAt;
        instance.unknown = unknown;
        return instance;
    }

    private static Optional<String> couponField(Input.Order instance) {
        return instance.coupon;
    }

    private static List<String> labelsField(Input.Order instance) {
        return instance.labels;
    }

    private static List<String> notesField(Input.Order instance) {
        return instance.notes;
    }

    private static Instant paidAtField(Input.Order instance) {
        return instance.paidAt;
    }

    private static TaggedFields unknownField(Input.Order instance) {
        return instance.unknown;
    }

    @Override
    protected MessageSchema createSchema() {
        StructSchema instant = StructSchema.of(
                "Instant",
                FieldSchema.of("Seconds", ScalarType.INT64)
                        .about("Seconds since 1970-01-01T00:00Z."),
                FieldSchema.of("Nanos", ScalarType.INT32)
                        .about("Nanoseconds of the second, from 0 to 999999999."));
        StructSchema order = StructSchema.of(
                "Order",
                FieldSchema.of("Coupon", ScalarType.STRING)
                        .nullable("0+")
                        .defaultText("null")
                        .tagged(3, "0+"),
                FieldSchema.array("Labels", ScalarType.STRING)
                        .tagged(2, "0+"),
                FieldSchema.array("Notes", ScalarType.STRING)
                        .nullable("0+")
                        .defaultText("null")
                        .tagged(0, "0+"),
                FieldSchema.of("PaidAt", instant)
                        .nullable("0+")
                        .defaultText("null")
                        .about("[wirecord: instant]")
                        .tagged(1, "0+"));
        return schemaOf(List.of(), false, order,
                "[wirecord: event]");
    }
}
