package dev.wirecord.processor.lock;

import static dev.wirecord.processor.lock.EditedOrder.Kind.BY_NAME;
import static dev.wirecord.processor.lock.EditedOrder.Kind.REQUEST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.lock.EditedOrder.Kind;
import dev.wirecord.support.Page;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pastes the advice for a new field, and checks the value that the field has in the messages of a released program. */
@Tag("slow")
class NewFieldAdviceTest extends AdviceFixture {

    @ParameterizedTest
    @ValueSource(strings = {"Color", "Size", "OpenEnum<Color>"})
    void newEnumIsEmptyInOldRequests(String type) throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(REQUEST, "int qty").file());
        List<String> code = Page.code(error(REQUEST, "int qty; @(tag = 0) " + type + " a"));
        List<String> attributes =
                code.stream().filter(each -> each.contains(" = ")).toList();

        String annotation = "@(tag = 0" + (attributes.isEmpty() ? "" : ", " + attributes.get(0)) + ") ";
        MessageCodec<Object> now =
                compile(new EditedOrder(REQUEST, "int qty; " + annotation + code.get(0) + " a").file());

        Object request = pass(create(old, 3), old, now);
        assertEquals("Order[qty=3, a=Optional.empty]", request.toString());
        assertEquals("Order[qty=3]", pass(request, now, old).toString());
    }

    @Test
    void newEnumByNameIsNullInStoredValues() throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(BY_NAME, "int qty").file());

        String error = error(BY_NAME, "int qty; @(nullable = 'none') Color a");

        assertEquals(List.of("nullable = \"none\"", "defaultValue"), Page.code(error));
        assertTrue(error.contains("Remove `nullable"), error);
        MessageCodec<Object> now = compile(new EditedOrder(BY_NAME, "int qty; Color a").file());
        assertEquals("Order[qty=3, a=null]", pass(create(old, 3), old, now).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REQUEST     | int      | old messages, a reads as zero   | 0                    | 30
            RESPONSE    | long     | old messages, a reads as zero   | 0                    | 30
            REQUEST     | Status   | old messages, a reads as OK     | OK                   | DECLINED
            BY_POSITION | boolean  | stored values, a reads as false | false                | true
            CLASSIC     | short    | stored values, a reads as zero  | 0                    | 30
            """)
    void adviceNamesTheZeroThatADefaultValueReplaces(Kind kind, String type, String named, String zero, String chosen)
            throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(kind, "int qty").file());
        String released = Files.readString(lock());

        String error = error(kind, "int qty; " + type + " a");

        assertTrue(error.contains("In " + named + ", unless you add a `defaultValue` now."), error);
        MessageCodec<Object> pasted = follow(kind, "int qty", firstAlternative(error));
        assertEquals(
                "Order[qty=3, a=" + zero + "]",
                pass(create(old, 3), old, pasted).toString());

        Files.writeString(lock(), released);
        String withDefault =
                firstAlternative(error).replace("@KafkaField(", "@KafkaField(defaultValue = '" + chosen + "', ");
        MessageCodec<Object> now = follow(kind, "int qty", withDefault);
        Object value = pass(create(old, 3), old, now);
        assertEquals("Order[qty=3, a=" + chosen + "]", value.toString());
        assertEquals("Order[qty=3]", pass(value, now, old).toString());
    }

    @ParameterizedTest
    @CsvSource({"REQUEST, LocalDateTime", "REQUEST, BigDecimal", "RESPONSE, Duration", "CLASSIC, Instant"})
    void adviceInventsNoTimeOrDecimal(Kind kind, String type) throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(kind, "int qty").file());

        MessageCodec<Object> now = follow(kind, "int qty", firstAlternative(error(kind, "int qty; " + type + " a")));

        assertEquals(
                "Order[qty=3, a=Optional.empty]", pass(create(old, 3), old, now).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            REQUEST     | @(defaultValue = '5') int     | 5
            REQUEST     | OptionalInt                   | OptionalInt.empty
            REQUEST     | @(absent = '0') OptionalInt   | OptionalInt.empty
            REQUEST     | Size                          | Optional.empty
            REQUEST     | @(nullable = '0+') BigDecimal | null
            BY_POSITION | Duration                      | null
            """)
    void adviceNamesNoZeroForAnotherDefault(Kind kind, String type, String missing) throws Exception {
        MessageCodec<Object> old = compile(new EditedOrder(kind, "int qty").file());

        String error = error(kind, "int qty; " + type + " a");

        assertFalse(error.contains("reads as"), error);
        MessageCodec<Object> now = follow(kind, "int qty", firstAlternative(error));
        assertEquals(
                "Order[qty=3, a=" + missing + "]",
                pass(create(old, 3), old, now).toString());
    }

    @Test
    void hotfixWithTheTagOfTheMainBranchIsReadByBothBranches() throws Exception {
        compile(new EditedOrder(REQUEST, "int qty").file());
        String released = Files.readString(lock());
        String traced = "int qty; @(tag = 0) String traceId";
        MessageCodec<Object> beforeMerge = compile(new EditedOrder(REQUEST, traced).file());
        String key = "; @(tag = 100) String key";
        MessageCodec<Object> main = compile(new EditedOrder(REQUEST, traced + key).file());

        Files.writeString(lock(), released);
        MessageCodec<Object> hotfix = compile(new EditedOrder(REQUEST, "int qty" + key).file());

        Object request = create(hotfix, 3, "k");
        assertEquals(
                "Order[qty=3, traceId=, key=k]", pass(request, hotfix, main).toString());
        assertEquals(
                "Order[qty=3, traceId=]", pass(request, hotfix, beforeMerge).toString());
        assertEquals(
                "Order[qty=3, key=k]",
                pass(create(main, 3, "t", "k"), main, hotfix).toString());
    }
}
