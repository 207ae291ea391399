package dev.wirecord.processor.problem;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Values;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Currency;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The note about {@code @KafkaField} without a message considers the whole module. */
class FieldWithoutMessageTest {

    private static final JavaFileObject LINE =
            source("shop.Line", "public record Line(@KafkaField(versions = \"0+\") int count) {}");

    @TempDir
    private Path directory;

    @Test
    void doesNotFailAStrictBuild() {
        String log = new Workspace(directory).withOption("-Werror").compile(LINE);
        assertTrue(log.contains("[FieldWithoutMessage] Line"), log);
        assertTrue(Files.exists(directory.resolve("shop/Line.class")));
    }

    @Test
    void isNotPrintedBesideAStruct() {
        assertEquals(
                "", new Workspace(directory).compile(LINE, source("shop.Part", "@KafkaStruct record Part(int id) {}")));
    }

    @Test
    void isNotPrintedIfAnEarlierCompilationHadAMessage() {
        Workspace workspace = new Workspace(directory);
        assertEquals("", workspace.compile(LINE, message("shop.Bill", "int id")));
        assertEquals("", workspace.compile(LINE));
    }

    @Test
    void isNotPrintedForTestSources() throws IOException {
        assertEquals("", new Workspace(Files.createDirectory(directory.resolve("test-classes"))).compile(LINE));
    }

    @Test
    void theSuppressionWorksForARecordThatNeedsTheAdapterOfItsEvent(@TempDir Path output) {
        String money = " public record Money(@KafkaField(name = \"Unit\") java.util.Currency currency) {}";
        Workspace library = new Workspace(directory);
        String note = library.compile(source("lib.Money", money));
        String advice = Page.matches("`adapters`, write `(.*?)`", note).get(0);

        assertEquals("", library.compile(source("lib.Money", advice + money)));

        Workspace application =
                new Workspace(output).with(library).withOption("-Awirecord.lock=" + output.resolve("wire.lock"));
        assertEquals("", application.compile(source("shop.Paid", """
                import java.util.Currency;
                @KafkaEvent(byName = false, adapters = Paid.Currencies.class)
                public record Paid(lib.Money total) {
                    interface Currencies {
                        static String toWire(Currency value) { return value.getCurrencyCode(); }
                        static Currency fromWire(String code) { return Currency.getInstance(code); }
                    }
                }
                """)));
        assertEncodesEuros(CodecRegistry.load(application.classLoader()).codec("Paid"));
    }

    private static <T> void assertEncodesEuros(MessageCodec<T> codec) {
        Object paid = Values.record(
                codec.recordType(), total -> Values.record(total.getType(), unit -> Currency.getInstance("EUR")));
        // The marker of a present struct, a compact string, and two empty tag sections.
        assertArrayEquals(
                new byte[] {1, 4, 'E', 'U', 'R', 0, 0},
                codec.at(1).encode(codec.recordType().cast(paid)));
    }
}
