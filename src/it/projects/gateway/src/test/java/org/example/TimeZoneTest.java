package org.example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.MockBroker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The gateway's logger must work without free file descriptors, so it cannot open the time zone database itself. */
class TimeZoneTest {

    @AutoClose
    private final MockBroker broker = MockBroker.builder().firstBrokerId(1).start();

    @Test
    void theTimeZoneIsLoadedBeforeTheFirstLogMessage() throws IOException {
        URI address = URI.create("//" + broker.address());
        var route = new Gateway.Route(0, 1, new InetSocketAddress(address.getHost(), address.getPort()));
        try (MainProcess gateway = MainProcess.start(
                "time-zone", List.of(route), "-Duser.timezone=Europe/Paris", "-Xlog:class+load:stderr")) {
            assertTrue(Files.readString(gateway.log()).contains("java.time.zone.TzdbZoneRulesProvider"));
        }
    }
}
