package org.example;

import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import java.io.IOException;
import java.io.InputStream;

/** Uses net with another catalog than the one that it was compiled against. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        try (InputStream catalog = Main.class.getResourceAsStream("/META-INF/wirecord/catalog")) {
            catalog.transferTo(System.out);
        }
        try (MockBroker kafka = MockBroker.builder().start();
                KafkaConnection client = KafkaConnection.to(kafka.address()).open()) {
            System.out.println("brokers: "
                    + client.send(new MetadataRequestBuilder().build())
                            .join()
                            .brokers()
                            .size());
        }
    }
}
