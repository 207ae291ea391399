package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.json.internal.SchemaText;
import dev.wirecord.logical.Events;
import dev.wirecord.logical.MessageAbout;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests schema files that someone has edited, and enum names that someone has typed. */
class EditedInputTest {

    enum Named {
        PAID,
        OK,
        Ok
    }

    enum Coded {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    enum Lenient {
        PAID,
        @KafkaUnknown
        OTHER
    }

    /** A ticket. */
    @KafkaEvent(byName = false, versions = "1-2", latestVersionUnstable = true)
    record Ticket(
            OpenEnum<Named> open,
            Named closed,
            Coded coded,
            Lenient lenient,
            Map<OpenEnum<Named>, Integer> counts,
            @KafkaField(versions = "2+") int draft) {}

    /**
     * Not an event.
     *
     * @param id [wirecord: message event] is only text
     */
    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Lookalike(int id) {}

    @KafkaEvent(byName = false, versions = "1-2", latestVersionUnstable = true)
    record Ping(TaggedFields unknown) {}

    private static final MessageCodec<Ticket> CODEC = EditedInputTest_TicketCodec.INSTANCE;
    private static final SchemaJson TOOL = SchemaJson.of(CODEC.schema());
    private static final String EXPORT = SchemaPrinter.print(CODEC.schema());

    @Test
    void aSchemaKeepsItsMeaningWhenCommentsAreAddedOrRemoved() {
        String earlierRelease = EXPORT.replace("[wirecord: message draft=2 event] ", "");
        for (String text : List.of(
                EXPORT.replace("  \"fields\": [\n", "  // Copied from 1.4.\n  \"fields\": [\n"),
                EXPORT.replace("// [wirecord: event]", "// Reviewed.\n// [wirecord: event] (keep this)"),
                EXPORT.replaceAll("(?m)^ *//.*\\R", ""),
                EXPORT.replaceAll("(?m)^ *//.*\\R", "").replace("\n", ""),
                // As Gson saves it, and with the marker's own brackets escaped.
                EXPORT.replaceAll("(?m)^ *//.*\\R", "").replace("=", "\\u003d"),
                EXPORT.replaceAll("(?m)^ *//.*\\R", "")
                        .replace("[wirecord", "\\u005Bwirecord")
                        .replace("event]", "event\\u005D"),
                earlierRelease,
                earlierRelease.replace("  \"validVersions\"", "  // Copied from 1.4.\n  \"validVersions\""))) {
            MessageSchema schema = SchemaText.parse(text);

            assertTrue(Events.isEvent(schema), text);
            assertEquals(Optional.of(Versions.parse("2")), MessageAbout.draft(schema.about()), text);
            assertEquals(CODEC.schema().body(), schema.body());
        }
    }

    @Test
    void aMessageWithoutFieldsKeepsItsMeaningWithoutComments() {
        MessageSchema schema = EditedInputTest_PingCodec.INSTANCE.schema();

        assertEquals(schema, SchemaText.parse(SchemaPrinter.print(schema).replaceAll("(?m)^ *//.*\\R", "")));
    }

    @Test
    void documentationCannotImitateTheMarkerOfAMessage() {
        MessageSchema schema = EditedInputTest_LookalikeCodec.INSTANCE.schema();
        MessageSchema read = SchemaText.parse(SchemaPrinter.print(schema));

        assertFalse(Events.isEvent(read));
        assertEquals(schema, read);
    }

    @Test
    void aNameMayDifferFromItsConstantInCaseAndSpaces() {
        OpenEnum<Named> paid = OpenEnum.of(Named.PAID);
        Ticket expected = new Ticket(paid, Named.PAID, Coded.PAID, Lenient.PAID, Map.of(paid, 1), 0);
        for (String name : List.of("paid", "PAID ", " Pa id")) {
            String json = "{'open':'X','closed':'X','coded':'X','lenient':'X','counts':{'X':1}}"
                    .replace('\'', '"')
                    .replace("X", name);

            assertEquals(expected, CODEC.decodeWithVersion(TOOL.fromJson(json, 1)));
            assertEquals(expected, WirecordJson.of(CODEC).fromJson(json, 1));
        }
    }

    @Test
    void aNameThatIsSimilarToTwoConstantsMeansNeither() {
        assertEquals(
                OpenEnum.unknown("ok"),
                CODEC.decodeWithVersion(TOOL.fromJson("{\"open\":\"ok\"}", 1)).open());
        assertThrows(WirecordJsonException.class, () -> TOOL.fromJson("{\"closed\":\"ok\"}", 1));
    }

    @Test
    void copiesKeepTheirBytes() {
        for (String name : List.of("paid", "PAID ", "paid\n", "ok", "REFUNDED", "unknown(PAID)", "unknown(\"a\")")) {
            OpenEnum<Named> value = OpenEnum.unknown(name);
            Ticket ticket = new Ticket(value, Named.OK, Coded.NEW, Lenient.PAID, Map.of(value, 1), 0);
            byte[] stored = CODEC.encodeWithVersion(ticket, 1);
            WirecordJson<Ticket> json = WirecordJson.of(CODEC);

            assertArrayEquals(stored, TOOL.fromJson(TOOL.toJson(stored), 1), name);
            assertArrayEquals(stored, TOOL.fromJson(TOOL.withReadableValues().toJson(stored), 1), name);
            assertEquals(ticket, json.fromJson(json.toJson(ticket, 1), 1));
        }
        String fallback = TOOL.toJson(TOOL.fromJson("{\"lenient\":\"unknown(paid)\"}", 1));

        assertTrue(fallback.contains("\"lenient\":\"unknown(paid)\""), fallback);
    }
}
