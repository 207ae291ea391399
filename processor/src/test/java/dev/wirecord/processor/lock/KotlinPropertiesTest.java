package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.DiagnosticText;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Processes class files with the annotations and constructors that Kotlin's compiler writes for a data class. */
@Tag("slow")
class KotlinPropertiesTest extends AdviceFixture {

    private static final String ID_ONLY = "public Order(String id) { this.id = id; }";

    private static final String PAYMENT = """
            public record Card(String number) {}
            public static class Mask {
                public static String toWire(Card card) { return "****"; }
                public static Card fromWire(String text) { return new Card(text); }
            }
            @KafkaEvent(byName = true%s) public record Payment(Card card) {}
            """;

    private Workspace output;

    /** Returns a nullable property with its constructor, and the synthetic one for a default argument, if there is one. */
    private static String property(String annotation, String type, String defaultArgument) {
        String synthetic = """
                public Order(String id, %1$s more, int omitted, kotlin.jvm.internal.DefaultConstructorMarker marker) {
                    if ((omitted & 2) != 0) { more = %2$s; }
                    this(id, more);
                }
                """.formatted(type, defaultArgument);
        return """
                %s @org.jetbrains.annotations.Nullable public final %s more;
                public Order(String id, %2$s more) { this.id = id; this.more = more; }
                """.formatted(annotation, type) + (defaultArgument.isEmpty() ? "" : synthetic);
    }

    private String process(String attributes, String members) throws IOException {
        Workspace classes = new Workspace(Files.createTempDirectory(folder, "kotlin"))
                .withProcessors(List::of)
                .withOption("-parameters");
        assertCompiles(
                classes,
                source(
                        "shop.Order",
                        "@kotlin.Metadata @KafkaEvent(byName = true, dropsUnknownFields = true" + attributes
                                + ") public final class Order { public final String id; " + members + " }"),
                source("kotlin.Metadata", "public @interface Metadata {}"),
                source("kotlin.jvm.internal.DefaultConstructorMarker", "public class DefaultConstructorMarker {}"),
                source("org.jetbrains.annotations.Nullable", "public @interface Nullable {}"));
        output = clean().with(classes);
        return DiagnosticText.joinInLog(output.processClass("shop.Order"));
    }

    @Test
    void theAdviceForADefaultArgumentGivesItToOldValues() throws Exception {
        assertEquals("", process("", ID_ONLY));
        MessageCodec<Object> old = codec(output);

        String error =
                errors(process("", property("", "String", "\"STANDARD\""))).getFirst();

        assertTrue(error.contains("[LockInitializerLost]"), error);
        String log = process("", property(Page.code(error).getFirst(), "String", "\"STANDARD\""));
        assertFalse(log.contains("error"), log);
        Object read = pass(create(old, "17"), old, codec(output));
        assertEquals("STANDARD", read.getClass().getField("more").get(read));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null"})
    void aPropertyThatStartsAsNullNeedsNoAnnotation(String defaultArgument) throws IOException {
        assertEquals("", process("", ID_ONLY));

        String log = process("", property("", "String", defaultArgument));

        assertFalse(log.contains("error") || log.contains("[LockInitializer"), log);
    }

    @Test
    void aCommentInTheLockConfirmsOnceThatAPropertyGainsNull() throws IOException {
        assertEquals(
                "",
                process(
                        "",
                        "public final int more; public Order(String id, int more) { this.id = id; this.more = more; }"));
        String boxed = property("", "Integer", "");
        String error = errors(process("", boxed)).getFirst();
        assertTrue(error.contains(NULL_ALLOWED), error);

        String later = "# confirm shop.Invoice.total\n";
        Files.writeString(
                lock(), Files.readString(lock()) + later + Page.code(error).getLast());

        assertEquals("", process("", boxed));
        assertFalse(lockText().contains("# confirm shop.Order"), lockText());
        assertTrue(lockText().endsWith(later), lockText());
        assertEquals("", process("", boxed));
    }

    @Test
    void anIgnoredAdapterIsAnErrorUnlessThePropertyIsLocked() throws IOException {
        String masked = property("", "Payment", "") + PAYMENT.formatted(", adapters = Mask.class");

        assertTrue(errors(process("", masked)).getFirst().contains("[AdapterIgnored]"));
        assertFalse(process(", adapters = Order.Mask.class", masked).contains("[AdapterIgnored]"));

        Files.delete(lock());
        assertFalse(
                process("", property("", "Payment", "") + PAYMENT.formatted("")).contains("error"));
        String log = process("", masked);
        assertTrue(log.contains("Note: [AdapterIgnored]"), log);
    }
}
