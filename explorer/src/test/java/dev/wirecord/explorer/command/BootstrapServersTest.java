package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.rule.Moment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code wirecord send} with a list of bootstrap servers. */
class BootstrapServersTest {

    /** Reserves a port that refuses connections. */
    private static Socket closedPort() throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket;
    }

    private static String address(Socket socket) {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    @Test
    void theFirstServerThatWorksGetsTheRequest() throws IOException {
        try (Socket down = closedPort();
                MockBroker first = MockBroker.start();
                MockBroker second = MockBroker.start()) {
            String servers = address(down) + ", PLAINTEXT://" + first.address() + "," + second.address() + ",";

            Run run = Run.of("send", servers, "Metadata", "--json").expect(0);

            assertTrue(first.address().endsWith(":" + run.json().at("/brokers/0/port")), run.out());
            assertTrue(run.err().startsWith("wirecord: warning: ") && run.err().contains(address(down)), run.err());
        }
    }

    @Test
    void aRequestWithoutAResponseIsNotSentAgain() {
        try (MockBroker first = MockBroker.start();
                MockBroker second = MockBroker.start()) {
            first.on(MetadataRequest.class).disconnect(Moment.BEFORE_HANDLING);

            Run.of("send", first.address() + "," + second.address(), "Metadata").expect(1);

            assertEquals(List.of(), second.exchanges().of(MetadataRequest.class));
        }
    }

    @Test
    void everyFailureIsNamed() throws IOException {
        try (Socket first = closedPort();
                Socket second = closedPort()) {
            String err = Run.of("send", address(first) + "," + address(second), "Metadata")
                    .expect(1)
                    .err();

            assertTrue(err.contains("All 2 bootstrap servers failed."), err);
            assertTrue(err.contains(address(first)) && err.contains(address(second)), err);
        }
    }

    @Test
    void anInvalidAddressIsAnErrorEvenAfterAWorkingOne() {
        try (MockBroker broker = MockBroker.start()) {
            String err = Run.of("send", broker.address() + ",localhost", "Metadata")
                    .expect(2)
                    .err();

            assertTrue(err.contains("address must be host:port"), err);
        }
    }
}
