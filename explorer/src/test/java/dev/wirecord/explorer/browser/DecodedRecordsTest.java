package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.Wirecord;
import dev.wirecord.net.MockBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests decoded records on the timeline page, with a version-prefixed message that kafka-clients can write. */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
class DecodedRecordsTest {

    @TempDir
    private Path pages;

    private static byte[] subscription(String topic) {
        return Utils.toArray(ConsumerProtocol.serializeSubscription(new Subscription(List.of(topic))));
    }

    private String decodedText(String value, String... options) throws Exception {
        Path recording = pages.resolve("orders.wirecord");
        try (MockBroker broker = MockBroker.start()) {
            broker.exchanges().record(recording);
            try (var producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", broker.address()),
                    new ByteArraySerializer(),
                    new ByteArraySerializer())) {
                producer.send(new ProducerRecord<>("orders", subscription("the key"), subscription(value)))
                        .get(30, TimeUnit.SECONDS);
            }
        }
        Stream<String> arguments = Stream.of("explain", recording.toString(), "--only=Produce", "--site=" + pages);
        assertEquals(
                0,
                Wirecord.commandLine()
                        .execute(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new)));
        Browser browser = Browser.shared();
        browser.open(pages, "index.html#1");
        browser.await(() -> !browser.elements(".decoded").isEmpty());
        return browser.element(".decoded").getText();
    }

    @Test
    void markupStaysText() throws Exception {
        String text = decodedText("</script><b>thé</b>", "--value=orders=ConsumerProtocolSubscription");

        assertTrue(text.contains("topics: [\"</script><b>thé</b>\"]"), text);
    }

    @Test
    void valuesStayMaskedWhenKeysAreDecoded() throws Exception {
        String text = decodedText("secret", "--key=orders=ConsumerProtocolSubscription", "--without-values");

        assertTrue(text.contains("topics: [\"the key\"]") && text.contains("******"), text);
    }
}
