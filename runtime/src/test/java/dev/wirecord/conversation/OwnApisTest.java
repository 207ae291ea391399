package dev.wirecord.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.rejection.ErrorPlaces;
import dev.wirecord.rejection.ErrorTemplate;
import dev.wirecord.rejection.ErrorWriter;
import dev.wirecord.rejection.NamedParts;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** APIs that Kafka does not have get their errors by the same rules. */
class OwnApisTest {

    private static final short CODE = KafkaError.INVALID_REQUEST.code();

    private static final StructSchema LINE = StructSchema.of(
            "Line", FieldSchema.of("Article", ScalarType.INT64), FieldSchema.of("Quantity", ScalarType.INT32));
    private static final MessageSchema ORDER = message(
            MessageType.REQUEST, FieldSchema.array("Coupons", ScalarType.STRING), FieldSchema.array("Lines", LINE));
    private static final FieldValues ASKED = values(Map.of(
            "Coupons",
            List.of("SPRING"),
            "Lines",
            List.of(values(Map.of("Article", 5L, "Quantity", 1)), values(Map.of("Article", 6L, "Quantity", 2)))));

    @Test
    void anArrayBelongsToTheOneOfTheSameName() {
        StructSchema result = StructSchema.of(
                "Result",
                FieldSchema.of("ErrorCode", ScalarType.INT16),
                FieldSchema.of("ArticleNumber", ScalarType.INT64),
                FieldSchema.of("Quantity", ScalarType.INT32));

        assertEquals(
                answer(
                        "Lines",
                        List.of(
                                values(Map.of("ArticleNumber", 5L, "Quantity", 0, "ErrorCode", CODE)),
                                values(Map.of("ArticleNumber", 6L, "Quantity", 0, "ErrorCode", CODE)))),
                answer(FieldSchema.array("Lines", result)));
    }

    @Test
    void anArrayOfAnotherNameBelongsToTheFirst() {
        StructSchema result = StructSchema.of(
                "Result",
                FieldSchema.of("Coupon", ScalarType.STRING),
                FieldSchema.of("CouponErrorCode", ScalarType.INT16));

        assertEquals(
                answer("Results", List.of(values(Map.of("Coupon", "SPRING", "CouponErrorCode", CODE)))),
                answer(FieldSchema.array("Results", result)));
    }

    @Test
    void aStructCanHaveTheCode() {
        StructSchema outcome = StructSchema.of("Outcome", FieldSchema.of("ErrorCode", ScalarType.INT16));

        assertEquals(answer("Outcome", values(Map.of("ErrorCode", CODE))), answer(FieldSchema.of("Outcome", outcome)));
    }

    @Test
    void aResponseWithoutACodeHasNoErrors() {
        assertEquals(Optional.empty(), answer(FieldSchema.array("Lines", LINE)));
        assertEquals(Optional.empty(), answer(FieldSchema.of("ErrorCode", ScalarType.STRING)));
    }

    private static Optional<FieldValues> answer(FieldSchemaBuilder field) {
        MessageSchema response = message(MessageType.RESPONSE, field);
        ErrorPlaces places = ErrorPlacement.of(response, 0, KafkaError.INVALID_REQUEST);
        ErrorTemplate template = new NamedParts(new MessagePlan(ORDER, 0), new MessagePlan(response, 0), places).body();
        FrameCursor request = new FrameCursor(ByteBuffer.wrap(ValueWriter.write(ORDER, 0, ASKED)));
        ByteWriter out = new ByteWriter();
        return ErrorWriter.limited(request).write(template, 0, CODE, out)
                ? Optional.of(ValueReader.read(response, 0, out.toByteBuffer()))
                : Optional.empty();
    }

    private static Optional<FieldValues> answer(String field, Object value) {
        return Optional.of(values(Map.of(field, value)));
    }

    private static FieldValues values(Map<String, Object> fields) {
        return new FieldValues(fields, Collections.emptySortedMap());
    }

    private static MessageSchema message(MessageType type, FieldSchemaBuilder... fields) {
        StructSchema body = StructSchema.of("Order", fields);
        return new MessageSchema("Order", type, 1000, Versions.range(0, 0), Versions.NONE, List.of(), false, body, "");
    }
}
