package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lock reports each edit once, however many messages it affects, and states only what it knows. */
@Tag("slow")
class OneErrorPerEditTest extends AdviceFixture {

    private static final String CONSTANTS = "@KafkaCode(0) SENT, @KafkaCode(1) LOST";
    private static final String ALL = "This affects CreateRequest, Created, GetResponse and ListResponse.";

    private static JavaFileObject shop(String address, String constants) {
        return source("shop.Shop", """
                public class Shop {
                    public record Address(%s) {}
                    public enum Status { %s }
                    @KafkaMessage(apiKey = 1200) public record CreateRequest(Address from, Address to, Status status) {}
                    @KafkaMessage(apiKey = 1201) public record GetResponse(Address to, Status status) {}
                    @KafkaMessage(apiKey = 1202) public record ListResponse(List<Address> all, List<Status> states) {}
                    @KafkaEvent(byName = true) public record Created(Address to, Status status, TaggedFields unknown) {}
                }
                """.formatted(address, constants));
    }

    private String onlyError(JavaFileObject source) throws IOException {
        String log = clean("-proc:only").compile(source);
        List<String> errors = errors(log);
        assertEquals(1, errors.size(), log);
        assertFalse(log.contains(ENUM_CLOSED), log);
        return errors.getFirst();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRenameInASharedRecordIsOneErrorWhoseAdviceFixesAllMessages(boolean isTagged) throws IOException {
        String before = isTagged ? "String city, @KafkaField(tag = 0) String " : "String city, String ";
        edit(shop(before + "zip", CONSTANTS));
        String locked = lockText();

        String error = onlyError(shop(before + "postcode", CONSTANTS));

        assertTrue(error.contains(ALL), error);
        assertEquals(
                isTagged ? 0 : 1,
                Page.matches("(never deployed or stored)", error).size(),
                error);
        for (String message : List.of("CreateRequest", "GetResponse", "ListResponse")) {
            // Another name for an untagged field in the lock would change the API's checksum.
            assertEquals(isTagged, error.contains("in the block of shop.Shop." + message), error);
        }
        edit(shop("String city, " + Page.code(error).getFirst(), CONSTANTS));
        assertEquals(locked, lockText());
    }

    @Test
    void aNewFieldInASharedRecordIsOneErrorWhoseAdviceFixesAllMessages() throws IOException {
        edit(shop("String city", CONSTANTS));

        String error = onlyError(shop("String city, String zip", CONSTANTS));

        assertTrue(error.contains("This affects CreateRequest, GetResponse and ListResponse."), error);
        assertEquals(1, Page.matches("(never deployed or stored)", error).size(), error);
        // The layout is now compatible, but the event's released programs would still lose the field.
        JavaFileObject tagged = shop("String city, " + Page.code(error).getFirst(), CONSTANTS);
        String dropped = onlyError(tagged);
        assertTrue(dropped.contains(FIELD_DROPPED), dropped);
        String attributes = "byName = true, " + Page.code(dropped).getLast();
        String stated = tagged.getCharContent(true).toString().replace("byName = true", attributes);
        assertCompiles(clean("-proc:only"), JavaFileObjects.forSourceString("shop.Shop", stated));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LockCodeNew     | @KafkaCode(0) SENT, @KafkaCode(1) LOST, @KafkaCode(2) RETURNED
            LockCodeRemoved | @KafkaCode(0) SENT
            LockCodeChanged | @KafkaCode(0) SENT, @KafkaCode(2) LOST
            """)
    void anEditOfASharedEnumIsOneError(String id, String constants) throws IOException {
        edit(shop("String city", CONSTANTS));

        String error = onlyError(shop("String city", constants));

        assertTrue(error.contains("[" + id + "]") && error.contains(ALL), error);
    }

    @Test
    void aConfirmedConstantGetsNoNoteThatOldProgramsCanReadIt() throws IOException {
        edit(shop("String city", CONSTANTS));

        edit(shop("String city", CONSTANTS + ", @SuppressWarnings(\"wirecord\") @KafkaCode(2) RETURNED"));
    }

    @Test
    void twoEditsAreTwoErrors() throws IOException {
        edit(shop("int floor, int door", CONSTANTS));

        String log = clean("-proc:only").compile(shop("long floor, long door", CONSTANTS));

        assertEquals(2, errors(log).size(), log);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Integer a                              | Optional<Integer> a                                     | The nullable range of a was changed from none
            Integer a                              | @(nullable = '0+') Integer a                            | The nullable range of a was changed from none
            Integer a                              | Long a                                                  | The type of a was changed from int or Integer to Long
            @(tag = 0) String a                    | @(tag = 0, nullable = '0+', defaultValue = 'null') String a | The nullable range of a
            @(tag = 0, nullable = '0+') String a   | @(tag = 0, versions = '1+', nullable = '1+') String a   | The range of a
            """)
    void anEditOfAFieldIsOneTrueError(String before, String after, String cause) throws IOException {
        edit(order("0-1", before, ""));

        String error = onlyError(order("0-1", after, ""));

        assertTrue(error.contains("[LockFieldChanged] " + cause), error);
    }
}
