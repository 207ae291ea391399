package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.logical.Events;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;

/** An event never gains, loses or changes its type id silently, and the first advice of each error keeps its bytes. */
class TypeIdTest extends AdviceFixture {

    private static final String WITHOUT_ID = "000101d0ce6b03033137";

    // zlib.crc32(b"Order") is 0x34e8bc9c.
    private static final String WITH_ID = "000102570434e8bc9cd0ce6b03033137";

    private static final String RELEASED_LOCK = """
            format 4

            shop.Order: event-by-name, versions 1, flexible 0+
              hash 5c265a65-56ee4ccd
              Id string 1+ tag 1763152 nullable 1+ default null
            """;

    private static JavaFileObject event(String attributes) {
        String kept = attributes.contains("copyOf") ? ", dev.wirecord.type.TaggedFields unknown" : "";
        return source(
                "shop.Order",
                "@KafkaEvent(byName = true" + attributes + ") public record Order(String id" + kept + ") {}");
    }

    private static String write(MessageCodec<Object> codec) throws ReflectiveOperationException {
        boolean isCopy = Events.isCopy(codec.schema());
        Object value = isCopy ? create(codec, "17", TaggedFields.EMPTY) : create(codec, "17");
        return HexFormat.of().formatHex(codec.encodeWithVersion(value, 1));
    }

    private static String decode(MessageCodec<Object> codec, String hex) {
        return codec.decodeWithVersion(HexFormat.of().parseHex(hex)).toString();
    }

    private static String firstAdvice(String id, Workspace workspace, JavaFileObject source) {
        String error = errors(workspace.compile(source)).get(0);
        assertTrue(error.contains("[" + id + "]"), error);
        return ", " + Page.matches("`([^`]*)`", error).get(0);
    }

    private Workspace unlocked(String option) throws IOException {
        return new Workspace(Files.createTempDirectory(folder, "classes")).withOption(option);
    }

    private String export(String name, String attributes) throws IOException {
        Path schemas = Files.createTempDirectory(folder, "schemas");
        assertCompiles(
                unlocked("-Awirecord.lock=none").withOption("-Awirecord.export=" + schemas),
                source(
                        "shop." + name,
                        "@KafkaEvent(byName = true%s) public record %s(String id) {}".formatted(attributes, name)));
        return "-Awirecord.schemas=" + schemas;
    }

    @Test
    void aNewEventHasTheIdAndALockThatEarlierReleasesReject() throws Exception {
        MessageCodec<Object> codec = compile(event(""));

        assertEquals(WITH_ID, write(codec));
        assertEquals("Order[id=17]", decode(codec, WITHOUT_ID));
        assertEquals(List.of("shop.Order: event-by-name, versions 1, flexible 0+, type-id Order"), blocks());
        assertTrue(lockText().contains("\nformat 5\n"), lockText());
    }

    @Test
    void aReleasedEventKeepsItsBytesAndItsLockAfterTheFirstAdvice() throws Exception {
        Files.writeString(lock(), RELEASED_LOCK);

        assertEquals(WITHOUT_ID, write(compile(event(firstAdvice("TypeIdUnstated", clean(), event(""))))));
        assertEquals(List.of("shop.Order: event-by-name, versions 1, flexible 0+"), blocks());
        assertRejected("[TypeIdUnstated]", clean(), event(""));
    }

    @Test
    void aReleasedEventThatStatesTheIdReadsItsStoredValues() throws Exception {
        Files.writeString(lock(), RELEASED_LOCK);

        assertEquals("Order[id=17]", decode(compile(event(", typeId = true")), WITHOUT_ID));
        assertEquals(WITH_ID, write(compile(event(""))));
    }

    @Test
    void aModuleWithoutALockIsAskedOnlyForTheLock() throws Exception {
        List<String> errors = errors(unlocked("-Awirecord.lock.mode=update").compile(event("")));

        assertEquals(1, errors.size(), errors.toString());
        assertTrue(errors.getFirst().contains("[EventWithoutLock]"), errors.getFirst());
        assertEquals(WITH_ID, write(compile(event(""))));
    }

    @Test
    void anotherNameIsRejectedEvenAfterTheIdWasTurnedOff() throws Exception {
        String renamed = ", name = \"Purchase\"";
        compile(event(""));
        assertEquals(WITH_ID, write(compile(event(firstAdvice("LockTypeIdChanged", clean(), event(renamed))))));

        assertEquals("Order[id=17]", decode(compile(event(renamed + ", typeId = false")), WITH_ID));
        assertEquals(List.of("shop.Order: event-by-name, versions 1, flexible 0+, former-type-id Order"), blocks());
        assertRejected("[LockTypeIdChanged]", clean(), event(renamed + ", typeId = true"));
    }

    @Test
    void theAdvisedEditOfTheLockAllowsAnotherNameButTheBaseDoesNot() throws Exception {
        JavaFileObject renamed = event(", name = \"Purchase\", typeId = true");
        compile(event(""));
        Path base = Files.copy(lock(), folder.resolve("base.lock"));
        String error = errors(clean().compile(renamed)).get(0);

        String removed = Page.matches("remove \"([^\"]*)\"", error).get(0);
        Files.writeString(lock(), Files.readString(lock()).replace(removed, ""));
        compile(renamed);

        assertRejected("the type id of Order", inCi(base), renamed);
    }

    @Test
    void aLockedEventWhoseExportedNameIsTakenStillReadsItsValuesAfterTheAdvice() throws Exception {
        JavaFileObject namesake =
                source("mail.Order", "@KafkaEvent(byName = true, name = \"Order\") public record Order(int count) {}");
        String export = "-Awirecord.export=" + folder.resolve("schemas");
        compile(event(""), namesake);
        String error = errors(clean(export).compile(namesake, event(""))).get(0);

        Workspace renamed = clean(export);
        assertCompiles(
                renamed,
                namesake,
                event(", name = \"Purchase\", "
                        + Page.matches("also write `([^`]*)`", error).get(0)));
        assertEquals("Order[id=17]", decode(codec(renamed), WITH_ID));
    }

    @Test
    void theTagOfARemovedFieldIsNotTakenForTheId() throws Exception {
        String declaration = "@KafkaEvent(byName = true, typeId = %s) public record Order(%s String id) {}";
        compile(source("shop.Order", declaration.formatted(false, "@KafkaField(tag = 87) String note,")));
        compile(source("shop.Order", declaration.formatted(false, "")));

        assertRejected("[TypeIdTag]", clean(), source("shop.Order", declaration.formatted(true, "")));
    }

    @Test
    void aLockedCopyStatesWhetherItFollowsAnOriginalThatGainsTheId() throws Exception {
        String copyOf = ", copyOf = \"Order.json\"";
        Workspace before = clean(export("Order", ", typeId = false"));
        assertCompiles(before, event(copyOf));
        assertEquals(WITHOUT_ID, write(codec(before)));

        String schemas = export("Order", "");
        assertRejected("[TypeIdUnstated]", clean(schemas), event(copyOf));
        Workspace after = clean(schemas);
        assertCompiles(after, event(copyOf + ", typeId = true"));
        assertEquals(WITH_ID, write(codec(after)));
    }

    @Test
    void aConsumersOwnClassReadsTheWritersValuesAfterTheOtherAdvice() throws Exception {
        String view = ", name = \"OrderView\"";
        MessageCodec<Object> own = compile(event(view));
        String error = assertThrows(MalformedMessageException.class, () -> decode(own, WITH_ID))
                .getMessage();

        Workspace copy = clean(export("Order", ""));
        assertNotes(List.of("[LockCopyCorrected]"), copy, event(view + ", copyOf = \"Order.json\""));
        assertEquals(WITH_ID, write(codec(copy)));
        assertEquals("Order[id=17, unknown=[]]", decode(codec(copy), WITH_ID));

        String advice = ", " + Page.matches("`([^`]*)`", error).getLast();
        MessageCodec<Object> withoutId = compile(event(view + advice));
        assertEquals("Order[id=17]", decode(withoutId, WITH_ID));
        assertEquals("Order[id=17]", decode(withoutId, write(own)));
    }
}
