package dev.wirecord.oracle.broker;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class BrokerTagTest {

    @Test
    void aTestWithoutTheTagGetsNoBrokerOfItsOwn() {
        String message = assertThrows(AssertionError.class, KafkaBroker::start).getMessage();

        assertTrue(message.contains("@Tag(\"slow\")"), message);
    }
}
