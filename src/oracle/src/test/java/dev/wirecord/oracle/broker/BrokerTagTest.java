package dev.wirecord.oracle.broker;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class BrokerTagTest {

    @Test
    void aTestWithoutTheTagGetsNoBroker() {
        for (Executable start : List.<Executable>of(KafkaBroker::start, SharedBroker::get)) {
            String message = assertThrows(AssertionError.class, start).getMessage();

            assertTrue(message.contains("@Tag(\"broker\")"), message);
        }
    }
}
