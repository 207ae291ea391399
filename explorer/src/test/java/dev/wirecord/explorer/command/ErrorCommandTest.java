package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.conversation.KafkaError;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorCommandTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "36",
                "TOPIC_ALREADY_EXISTS",
                "topic already exists",
                "TopicExistsException",
                "org.apache.kafka.common.errors.TopicExistsException"
            })
    void findsAnErrorByWhatLogsSay(String text) {
        assertEquals("""
            36 TOPIC_ALREADY_EXISTS: There is already a topic with this name.
            Not retriable, TopicExistsException in Java, since Kafka 0.10.1.
            """, Run.of("error", text).expect(0).out());
    }

    @Test
    void negativeCodesAreNoOptions() {
        assertEquals("""
            -1 UNKNOWN_SERVER_ERROR: The broker failed unexpectedly; see its log for details.
            Not retriable, UnknownServerException in Java.
            """, Run.of("error", "-1").expect(0).out());
    }

    @Test
    void listsAllErrorsOfKafka() {
        JsonNode json = Run.of("error", "--json").expect(0).json();

        // The command may also know the errors of a newer Kafka.
        assertEquals(KafkaError.values().length, json.size());
        for (Errors kafka : Errors.values()) {
            JsonNode error = json.get(kafka.code() + 1);
            assertEquals(kafka.code(), error.get("code").shortValue());
            assertEquals(kafka.name(), error.get("name").textValue());
        }
        assertEquals(1 + json.size(), Run.of("error").expect(0).out().lines().count());
    }

    @Test
    void namesWhatMayHaveBeenMeant() {
        assertEquals(
                "wirecord: unknown error code 999; wirecord error lists them\n",
                Run.of("error", "999").expect(2).err());
        assertEquals(
                "wirecord: unknown error NOT_CORDINATOR; did you mean NOT_COORDINATOR?\n",
                Run.of("error", "NOT_CORDINATOR").expect(2).err());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "error 16",
                "errorCode=16,",
                "16 NOT_COORDINATOR",
                "16 (NOT_COORDINATOR)",
                "Errors.NOT_COORDINATOR",
                // As logs of clients in Java, C and Python have it.
                "org.apache.kafka.common.errors.NotCoordinatorException: This is not the correct coordinator.",
                "Broker: Not coordinator",
                "RD_KAFKA_RESP_ERR_NOT_COORDINATOR",
                "kafka.errors.NotCoordinatorError"
            })
    void findsErrorsAsProgramsPrintThem(String text) {
        assertEquals(Run.of("error", "16").expect(0), Run.of("error", text));
    }

    /** What rd_kafka_get_err_descs of librdkafka 2.0 has, what it logs, and what Kafka called errors before 2.6. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2  | INVALID_MSG",
                "2  | Broker: Invalid message",
                "3  | KafkaError{code=UNKNOWN_TOPIC_OR_PART,val=3,str=\"Broker: Unknown topic or partition\"}",
                "3  | [3] Unknown Topic Or Partition: the request is for a topic or partition that does not exist",
                "4  | Broker: Invalid message size",
                "6  | sarama.ErrNotLeaderForPartition",
                "6  | NOT_LEADER_FOR_PARTITION",
                "6  | org.apache.kafka.common.errors.NotLeaderForPartitionException: This server is not the leader.",
                "6  | % ERROR: Topic orders [0] error: Broker: Not leader for partition",
                "15 | GROUP_COORDINATOR_NOT_AVAILABLE",
                "19 | Broker: Not enough in-sync replicas",
                "22 | Broker: Specified group generation id is not valid",
                "25 | Broker: Unknown member",
                "29 | ExecutionException: org.apache.kafka.common.errors.TopicAuthorizationException: Not authorized",
                "3  | Error while fetching metadata with correlation id 2 : {orders=UNKNOWN_TOPIC_OR_PARTITION}",
                "60 | Broker: Partition reassignment is in progress",
                "85 | Broker: No partition reassignment is in progress",
                "90 | Broker: There is a newer producer with the same transactionalId which fences the current one"
            })
    void findsErrorsByOtherNamesAndInLinesOfLogs(String code, String text) {
        assertEquals(Run.of("error", code).expect(0), Run.of("error", text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-185", "Local: Message timed out"})
    void errorsOfAClientAloneAreNoneOfKafka(String text) {
        assertEquals(
                "wirecord: " + text
                        + " is a local error of librdkafka: it is not part of the Kafka protocol, and no broker"
                        + " returns it\n",
                Run.of("error", text).expect(2).err());
    }

    @Test
    void takesTheWordsOfAnErrorWithoutQuotes() {
        assertEquals(Run.of("error", "16").expect(0), Run.of("error", "Broker:", "Not", "coordinator"));
        assertEquals(4, Run.of("error", "16", "42").expect(0).out().lines().count());
    }
}
