package dev.wirecord.processor.lock;

import static dev.wirecord.processor.lock.EditedOrder.Kind.DATA;
import static dev.wirecord.processor.lock.EditedOrder.Kind.REQUEST;
import static dev.wirecord.processor.lock.EditedOrder.Kind.RESPONSE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.processor.lock.EditedOrder.Kind;
import dev.wirecord.support.Page;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pastes the advice for removing a field, and checks the values that old and new programs then read. */
@Tag("slow")
class RemovalAdviceTest extends AdviceFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            REQUEST | int qty                                                  | clients
            REQUEST | int qty; @(versions = '1') int delay                     | clients
            REQUEST | int qty; @(versions = '1', ignorable = true) int delay   | clients
            DATA    | int qty; @(versions = '1') int delay                     | writers
            """)
    void endedFieldIsRejectedAndNotDropped(Kind kind, String edited, String writers) throws Exception {
        MessageCodec<Object> old =
                compile(inVersions1And2(kind, "int qty; int delay").file());
        String error = error(inVersions1And2(kind, edited));
        assertTrue(error.matches("(?i).*restore it.*if " + writers + " no longer set.*"), error);

        EditedOrder order = inVersions1And2(kind, "int qty");
        order.paste(firstAlternative(error));
        order.put("@(versions = '3+') int priority");
        MessageCodec<Object> now = compile(order.file());

        Object stored = pass(create(old, 3, 60), old, now);
        assertEquals("Order[qty=3, delay=60, priority=0]", stored.toString());
        assertEquals("Order[qty=3, delay=60]", pass(stored, now, old).toString());
        assertThrows(UnsupportedVersionException.class, () -> pass(stored, now, now));
        assertThrows(UnsupportedVersionException.class, () -> pass(create(now, 3, 60, 1), now, now));
        assertEquals(
                "Order[qty=3, delay=0, priority=1]",
                pass(create(now, 3, 0, 1), now, now).toString());
    }

    private static EditedOrder inVersions1And2(Kind kind, String components) {
        EditedOrder order = new EditedOrder(kind, components);
        order.addVersion();
        return order;
    }

    @Test
    void endedFieldOfAResponseStillReachesOldClients() throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(RESPONSE, "int qty; int delay").file());

        MessageCodec<Object> now = follow(RESPONSE, "int qty", firstAlternative(error(RESPONSE, "int qty")));

        assertEquals(
                "Order[qty=3, delay=60]", pass(create(now, 3, 60), now, old).toString());
        assertEquals("Order[qty=3, delay=0]", pass(create(now, 3, 60), now, now).toString());
    }

    @Test
    void recordOfARequestAndItsResponseIsCopiedBeforeItsFieldIsEnded() throws Exception {
        MessageCodec<Object> old = compile(api("1", "int qty, int delay", "Line", "int qty, int delay"));

        List<String> errors = errors(clean("-proc:only").compile(api("1", "int qty", "Line", "int qty")));

        assertEquals(1, errors.size(), errors.toString());
        assertTrue(errors.get(0).contains("To remove it, give each message its own copy of Line"), errors.get(0));
        assertEquals(List.of(), Page.code(errors.get(0)));

        String log = clean("-proc:only").compile(api("1", "int qty", "Copy", "int qty"));
        String inRequest =
                Page.matches("write `([^`]+)`, with `[^`]+` on Order ", log).get(0);
        String inResponse =
                Page.matches("write `([^`]+)`, with `[^`]+` on Reply ", log).get(0);
        MessageCodec<Object> request = compile(api("1-2", "int qty, " + inRequest, "Copy", "int qty, " + inResponse));
        MessageCodec<Object> response = reply(request);

        String body = "0001 00000003 0000003c 00 00";
        assertThrows(UnsupportedVersionException.class, () -> pass(read(request, body), request, request));
        assertEquals(
                "Order[line=Line[qty=3, delay=60]]",
                pass(read(request, body), request, old).toString());
        assertEquals(
                "Reply[line=Line[qty=3, delay=60]]",
                pass(read(response, body), response, reply(old)).toString());
        assertEquals(
                "Reply[line=Copy[qty=3, delay=0]]",
                pass(read(response, body), response, response).toString());
    }

    /** Declares the request Order with the record Line, and its response Reply with Line or Copy. */
    private static JavaFileObject api(String versions, String line, String inReply, String copy) {
        String reply = "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 1100, flexible = '0+', versions = '%s')"
                + " public record Reply(%s line) {} public record Line(%s) {} public record Copy(%s) {}";
        return withAnnotation(
                REQUEST.annotation(versions), "Line line", reply.formatted(versions, inReply, line, copy));
    }

    private static MessageCodec<Object> reply(MessageCodec<Object> request) throws ClassNotFoundException {
        return CopyFixture.codec(request.recordType().getClassLoader(), "shop.Order$Reply");
    }

    @ParameterizedTest
    @CsvSource({"Color, GREEN", "Size, SMALL"})
    void retiredEnumIsReadAsTheConstantThatTheAdviceNames(String type, String constant) throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(DATA, "int qty; " + type + " a").file());

        String error = error(DATA, "int qty");

        assertTrue(error.contains("and released programs may read it as " + constant + ", declare"), error);
        MessageCodec<Object> now = follow(DATA, "int qty", firstAlternative(error));
        assertEquals(
                "Order[qty=3, a=" + constant + "]",
                pass(create(now, 3), now, old).toString());
    }

    @Test
    void endedEnumIsReadAsTheConstantThatTheAdviceNames() throws Exception {
        compile(new EditedOrder(REQUEST, "int qty; Color a").file());

        String error = error(REQUEST, "int qty");

        assertTrue(error.contains("If clients no longer set it, and programs may read it as GREEN, write"), error);
        MessageCodec<Object> now = follow(
                REQUEST,
                "int qty",
                firstAlternative(error).replaceFirst("a with its former type and `([^`]+)`", "`$1 Color a`"));
        assertEquals("Order[qty=3, a=GREEN]", read(now, "0002 00000003 00").toString());
    }

    @Test
    void retiredEnumKeepsItsLockedDefault() throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(DATA, "int qty; @(defaultValue = 'RED') Color a").file());

        MessageCodec<Object> now = follow(DATA, "int qty", firstAlternative(error(DATA, "int qty")));

        assertEquals("Order[qty=3, a=RED]", pass(create(now, 3), now, old).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Color | @(versions = '1', defaultValue = 'RED') Color   | 04524544 | RED         | RED
            Size  | @(versions = '1', defaultValue = 'LARGE') Size  | 01       | SMALL       | LARGE
            Size  | @(versions = '1', absent = '0') Optional<Size>  | 01       | Optional[SMALL] | Optional.empty
            """)
    void enumThatEndsTooEarlyKeepsTheDefaultThatTheUserWrote(
            String released, String edited, String hex, String stored, String missing) throws Exception {
        compile(inVersions1And2(REQUEST, released + " a").file());
        EditedOrder order = inVersions1And2(REQUEST, edited + " a");

        order.paste(firstAlternative(error(order)));

        MessageCodec<Object> now = compile(order.file());
        assertEquals("Order[a=" + stored + "]", read(now, "0002" + hex + "00").toString());
        assertEquals("Order[a=" + missing + "]", read(now, "0003 00").toString());
    }

    @Test
    void enumThatIsRetiredWithoutADefaultGetsNoConstantFromTheCompiler() throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(DATA, "int qty; Color a").file());
        String retired = "`@KafkaRetired record Retired(@(after = 'qty'%s) Color a) {}`";
        EditedOrder order = new EditedOrder(DATA, "int qty");
        order.paste(retired.formatted(""));

        assertEquals(List.of("defaultValue"), Page.code(error(order)));

        MessageCodec<Object> now = follow(DATA, "int qty", retired.formatted(", defaultValue = 'RED'"));
        assertEquals("Order[qty=3, a=RED]", pass(create(now, 3), now, old).toString());
    }
}
