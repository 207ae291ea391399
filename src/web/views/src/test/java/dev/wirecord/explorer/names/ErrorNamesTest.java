package dev.wirecord.explorer.names;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import org.junit.jupiter.api.Test;

class ErrorNamesTest {

    @Test
    void findsAnExceptionAfterAPackageOfManySegments() {
        assertEquals(KafkaError.INVALID_REQUEST, ErrorNames.error("a.bc.".repeat(20_000) + "InvalidRequestException"));
    }

    @Test
    void findsAnErrorInALogLineWithAConstantOfManyWords() {
        assertEquals(
                KafkaError.INVALID_REQUEST,
                ErrorNames.error("value=" + "A_BC_".repeat(20_000) + " error=INVALID_REQUEST"));
    }
}
