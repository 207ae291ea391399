package org.example;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.MockBroker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The gateway must not start with a trust store that the JDK would replace with {@code cacerts}. */
class TrustStoreTest {

    @AutoClose
    private final MockBroker broker = MockBroker.builder().firstBrokerId(1).start();

    @ParameterizedTest
    @ValueSource(strings = {"mistyped.p12", "target", "", "none"})
    void rejectsATrustStoreThatIsNotAFile(String trustStore) {
        String log = assertThrows(AssertionError.class, () -> start(trustStore).close())
                .getMessage();

        assertTrue(
                log.contains(
                        "javax.net.ssl.trustStore must be a readable file or NONE, but was \"" + trustStore + "\""),
                log);
    }

    @Test
    void acceptsNoneForAHardwareStore() throws IOException {
        try (MainProcess gateway = start("NONE")) {
            assertTrue(gateway.process().isAlive());
        }
    }

    private MainProcess start(String trustStore) throws IOException {
        URI address = URI.create("//" + broker.address());
        var route = new Gateway.Route(0, 1, new InetSocketAddress(address.getHost(), address.getPort()));
        return MainProcess.start("trust-store", List.of(route), "-Djavax.net.ssl.trustStore=" + trustStore);
    }
}
