package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.input.FoundMessages;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.MessageChoice;
import dev.wirecord.explorer.site.paging.Pager;
import dev.wirecord.explorer.site.paging.Selection;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Explains malformed requests that are also valid responses. The frames follow Kafka's protocol guide. */
class MalformedRequestTest {

    @Test
    void anIdentifiedResponseKeepsItsResultAndNamesTheRequest() {
        // FindCoordinator v3 without its last tagged field count, which belongs at byte 28.
        String frame = "00000018 000a 0003 00000001 0004 74657374 00 08 62696c6c696e67 00";
        String advice =
                "The frame may instead be a malformed FindCoordinatorRequest v3, which fails at taggedFields, byte 0x001c: ";

        String text = Run.of("explain", frame).expect(0).out();
        JsonNode messages = Run.of("explain", "--json", frame).expect(0).json().get("messages");

        assertContains(text, advice);
        assertContains(Run.withInput(text, "explain").expect(0).out(), advice);
        assertEquals(1, messages.size());
        assertEquals(
                "a response frame of AllocateProducerIds v0",
                messages.at("/0/takenFor").asText());
        assertTrue(messages.at("/0/sound").asBoolean());
        assertFalse(messages.at("/0/guess").asBoolean());
        assertContains(messages.at("/0/advice/0").asText(), advice);
    }

    @Test
    void aGuessNamesTheRequestLastAlsoOnThePage() {
        // Heartbeat v0 with a null client id and no body.
        String frame = "0000000a000c000000000001ffff";
        GivenBytes given = GivenBytes.raw(HexFormat.of().parseHex(frame));

        JsonNode advice = Run.of("explain", "--json", frame).expect(1).json().at("/messages/0/advice");
        List<String> notes = FoundMessages.in(
                        given, MessageChoice.AUTOMATIC, CodecRegistry.load(), Selection.of(Pager.OVERVIEW, 1))
                .notes();

        assertContains(advice.get(0).asText(), "This is a guess.");
        assertContains(advice.get(2).asText(), "malformed HeartbeatRequest v0, which fails at groupId, byte 0x000e: ");
        assertEquals(
                List.of(
                        advice.get(0).asText(),
                        "Select one under Message, and specify its Version.",
                        advice.get(2).asText()),
                notes.subList(1, notes.size()));
    }

    @Test
    void theFramesAfterAMalformedRequestAreExplained() {
        // The group id of this Heartbeat request has a length of 30.
        String malformed = "00000017 000c 0004 0000002a 0002 6d65 00 1f 67 00000001 02 6d 00 00";

        assertContains(
                Run.of("explain", malformed, "0000000e 0012 0000 00000007 0004 74657374")
                        .expect(1)
                        .out(),
                "ApiVersionsRequest v0");
        assertContains(
                Run.of("explain", malformed, "ffff").expect(1).out(),
                "The input has 2 more bytes after the malformed frame");
    }

    /** The correlation ids read as Produce v7, as Heartbeat v99 and as an unknown API. */
    @ParameterizedTest
    @ValueSource(strings = {"00000007", "000c0063", "03e70000"})
    void otherResponsesNameNoRequest(String correlationId) {
        String text =
                Run.of("explain", "0000000a" + correlationId + "00000001ffff").out();

        assertContains(text, "Read as a response frame");
        assertFalse(text.contains("may instead"), text);
    }
}
