package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.netty.buffer.ByteBufAllocator;
import io.netty.util.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks what the other tests rely on. */
@ExtendWith(LeakCheck.class)
class TestSetupTest {

    private static final List<TestSetupTest> CLOSED = new ArrayList<>();

    @AutoClose
    @SuppressWarnings("UnnecessaryLambda") // JUnit closes only fields.
    private final AutoCloseable resource = () -> CLOSED.add(this);

    @AfterAll
    static void fieldsAreClosedAndThenCleared() {
        assertFalse(CLOSED.isEmpty(), "@AutoClose did not close the field");
        CLOSED.forEach(test -> assertNull(test.resource));
    }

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
