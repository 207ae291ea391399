package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.Wirecord;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.MockBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The findings on the page of a producer whose record is rejected. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class FindingsPageTest {

    private static final Browser browser = Browser.shared();

    @TempDir
    private static Path directory;

    @BeforeAll
    static void write() throws Exception {
        Path recording = directory.resolve("traffic.wirecord");
        try (MockBroker kafka = MockBroker.start()) {
            kafka.exchanges().record(recording);
            kafka.on(ProduceRequest.class).fail(KafkaError.MESSAGE_TOO_LARGE);
            Map<String, Object> configs = Map.of("bootstrap.servers", kafka.address(), "client.id", "<b>shop</b>");
            try (var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
                assertThrows(ExecutionException.class, producer.send(new ProducerRecord<>("images", "x"))::get);
            }
        }
        assertEquals(
                0,
                Wirecord.commandLine().execute("explain", "-f", recording.toString(), "--site", directory.toString()));
    }

    @AfterEach
    void restoreWindow() {
        browser.preferColours("light");
        browser.resize();
    }

    @ParameterizedTest
    @CsvSource({"360, dark", "1280, light"})
    void theFindingComesFirstAndOpensItsExchange(int width, String scheme) {
        browser.resize(width, 900);
        browser.preferColours(scheme);
        browser.open(directory, "index.html");
        String finding = browser.text("h1 + .findings li");
        assertTrue(finding.strip().startsWith("MESSAGE_TOO_LARGE returned by "), finding);
        assertTrue(
                finding.contains(" to 1 Produce request from \"<b>shop</b>\" at 127.0.0.1 for topic images"), finding);
        assertEquals(List.of(), Contrast.tooFaint(browser));
        assertEquals(0, Geometry.horizontalOverflow(browser));

        browser.element(".evidence a").click();
        browser.await(() -> browser.elements(".exchange .message").size() == 2);

        assertEquals("MESSAGE_TOO_LARGE", browser.text(".row.open .errors").strip());
        assertEquals(
                browser.text(".evidence span"), browser.text(".row.open .clock").strip());
    }
}
