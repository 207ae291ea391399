package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBufAllocator;
import io.netty.util.Version;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks what the other tests rely on. */
@ExtendWith(LeakCheck.class)
class TestSetupTest {

    @Test
    void allNettyModulesHaveTheExpectedVersion() {
        assertEquals(
                Set.of(System.getProperty("expected.netty.version", "unset; run this test with Maven")),
                Version.identify().values().stream()
                        .map(Version::artifactVersion)
                        .collect(Collectors.toSet()));
    }

    @Test
    void detectsASingleLeak() throws InterruptedException {
        ByteBufAllocator.DEFAULT.directBuffer(1).writeByte(1);

        assertEquals(1, LeakCheck.collectLeaks().size());
    }
}
