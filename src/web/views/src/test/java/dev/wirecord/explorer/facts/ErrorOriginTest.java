package dev.wirecord.explorer.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ErrorOriginTest {

    @ParameterizedTest
    @EnumSource(KafkaError.class)
    void theExceptionIsThatOfKafka(KafkaError error) {
        Errors kafka = Errors.forCode(error.code());
        String exception =
                kafka.exception() == null ? "" : kafka.exception().getClass().getSimpleName();

        assertEquals(exception, ErrorOrigin.of(error).exception());
    }
}
