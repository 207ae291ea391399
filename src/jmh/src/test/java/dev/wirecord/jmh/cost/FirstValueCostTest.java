package dev.wirecord.jmh.cost;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs each measured program once, so that a library that is missing from its class path fails the build. */
class FirstValueCostTest {

    @Test
    void bothProgramsRunAndTakeCpuTime() throws Exception {
        assertTrue(FirstValueCost.SERDE.cpuTime().toMillis() > 0);
        assertTrue(FirstValueCost.PROTOBUF.cpuTime().toMillis() > 0);
    }

    @Test
    void aProgramThatFailsIsNotMeasured() {
        var withoutLibrary = new FirstValueCost.Program(StartProtobuf.class, List.of());

        String message = assertThrows(IllegalStateException.class, withoutLibrary::cpuTime)
                .getMessage();
        assertTrue(message.contains("NoClassDefFoundError: com/google/protobuf/"), message);
    }
}
