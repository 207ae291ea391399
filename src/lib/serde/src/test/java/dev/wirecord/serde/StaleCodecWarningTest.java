package dev.wirecord.serde;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a codec with a later version of the record {@code Money} than it was compiled for. */
class StaleCodecWarningTest {

    private static final String MESSAGE =
            "@KafkaMessage(type = MessageType.DATA, versions = \"1\", flexible = \"1+\") ";
    private static final String MONEY = "record Money(long net, long tax) {}";
    private static final String REORDERED = "record Money(long tax, long net) {}";

    private static final String SWAP_WARNING = "WARNING shop.Money has its components in a different order than the"
            + " codec of shop.Sale expects, so decoding swaps their values. Recompile shop.Sale against the classes"
            + " that it runs with";

    private final CapturedLog log = new CapturedLog(WirecordSerde.class);

    @TempDir
    Path directory;

    @AfterEach
    void restoreLog() {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@KafkaEvent public record Sale(Money price) {}",
                "@KafkaEvent(byName = true) public record Sale(Map<String, List<Money>> prices) {}",
                MESSAGE + "public record Sale(@KafkaField(name = \"Amounts\") List<Money> prices) {}"
            })
    void reorderedComponentsAreReportedOnce(String sale) throws Exception {
        assertEquals(List.of(SWAP_WARNING), warnings(sale, MONEY, REORDERED));
    }

    @Test
    void theOrderOfTagsAndTaggedFieldsDoesNotMatter() throws Exception {
        String sale =
                MESSAGE + "public record Sale(@KafkaField(tag = 1) int b, @KafkaField(tag = 0) int a, Money price) {}";

        assertEquals(
                List.of(SWAP_WARNING),
                warnings(
                        sale,
                        "record Money(long net, TaggedFields other, long tax) {}",
                        "record Money(long tax, TaggedFields other, long net) {}"));
    }

    @Test
    void aNewComponentInAMessageIsReported() throws Exception {
        assertEquals(
                List.of("WARNING shop.Money has the fields [fee], which the codec of shop.Sale lacks, so their values"
                        + " are lost. Recompile shop.Sale against the classes that it runs with"),
                warnings(
                        MESSAGE + "public record Sale(Money price) {}",
                        MONEY,
                        "record Money(long net, long tax, long fee) {}"));
    }

    @Test
    void aRecordThatKeepsItsOldConstructorIsNotReported() throws Exception {
        String later = "record Money(String currency, long net) { Money(long net, String in) { this(in, net); } }";

        assertEquals(
                List.of(),
                warnings(
                        "@KafkaEvent public record Sale(Money price) {}",
                        "record Money(long net, String currency) {}",
                        later));
    }

    @Test
    void aSealedCaseIsComparedOnlyWithItsOwnStruct() throws Exception {
        // The codes put each smaller struct first. Money is reported only if the larger cases are still checked.
        String sale = """
                @KafkaEvent
                public sealed interface Sale {
                    @KafkaCode(0) record OrderCreated2(String id) implements Sale {}
                    @KafkaCode(1) record OrderCreated(String id, String fax) implements Sale {}

                    interface Cash { @KafkaCode(2) record Paid(String id) implements Sale {} }
                    interface Card { @KafkaCode(3) record Paid(String id, Money fee) implements Sale {} }

                    @KafkaCode(4) @KafkaStruct(name = "Sent2") record Shipped(String id) implements Sale {}
                    @KafkaCode(5) record Sent(String id, String fax) implements Sale {}
                }
                """;

        assertEquals(List.of(SWAP_WARNING), warnings(sale, MONEY, REORDERED));
    }

    @Test
    void theClassesThatTheManualListsAreSkipped() throws Exception {
        String sale = """
                @KafkaEvent
                public record Sale(Prices prices, Named named,
                        @KafkaField(adapter = Cents.class) Total total) {}

                @KafkaValue record Prices(List<Money> all) {}
                @KafkaStruct(name = "Other") record Named(Money price) {}
                class Total {}
                class Cents {
                    static Money toWire(Total total) { return null; }
                    static Total fromWire(Money money) { return new Total(); }
                }
                """;

        assertEquals(List.of(), warnings(sale, MONEY, REORDERED));
    }

    private List<String> warnings(String sale, String compiledMoney, String laterMoney) throws Exception {
        Path old = directory.resolve("old");
        Path later = directory.resolve("later");
        Generation.compile(old, "Sale", sale + compiledMoney);
        Generation.compile(later, "Money", laterMoney, "-proc:none");
        Files.copy(later.resolve("shop/Money.class"), old.resolve("shop/Money.class"), REPLACE_EXISTING);

        try (var loader = new URLClassLoader(new URL[] {old.toUri().toURL()})) {
            WirecordSerde.of(loader.loadClass("shop.Sale"), "1");
            return log.lines();
        }
    }
}
