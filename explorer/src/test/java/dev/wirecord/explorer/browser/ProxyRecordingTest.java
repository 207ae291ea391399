package dev.wirecord.explorer.browser;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.Wirecord;
import dev.wirecord.explorer.command.RunningCommand;
import dev.wirecord.net.MockBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page of what {@code wirecord proxy} has recorded between a producer of kafka-clients and a broker. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class ProxyRecordingTest {

    private static final String VALUE = "{\n  \"apples\":   2\n}";

    @Test
    void aRowOpensTheRequestAndItsResponse(@TempDir Path folder) throws Exception {
        String recording = folder.resolve("traffic.wirecord").toString();
        try (MockBroker kafka = MockBroker.start();
                RunningCommand proxy =
                        RunningCommand.start("proxy", kafka.address(), "--port", "0", "--record", recording)) {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers", proxy.await("Clients that start at (\\S+) reach"), "client.id", "my   shop");
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("orders", "17", VALUE)).get(60, SECONDS);
            }
            proxy.await("(Produce) v\\d+");
        }
        assertEquals(0, Wirecord.commandLine().execute("explain", "-f", recording, "--site", folder.toString()));
        Browser browser = Browser.shared();
        browser.consoleMessages();
        browser.open(folder, "index.html?api=Produce");

        assertEquals(List.of("\"my   shop\""), browser.visibleTexts(".row .client i"));
        assertEquals(List.of("topic=orders"), browser.visibleTexts(".row .names"));
        browser.element(".row:not([hidden]) > a").click();
        browser.await(() -> browser.elements(".exchange .message").size() == 2);

        List<String> titles = browser.visibleTexts(".title");
        assertTrue(
                titles.get(0).startsWith("ProduceRequest") && titles.get(1).startsWith("ProduceResponse"),
                titles::toString);
        List<String> values = browser.visibleTexts(".tree .value");
        assertTrue(values.stream().anyMatch(value -> value.startsWith("= \"" + VALUE + "\"")), values::toString);
        assertEquals(List.of(), browser.visibleTexts(".exchange :is(.failure, .notice)"));
        assertEquals(List.of(), browser.consoleMessages());
    }
}
