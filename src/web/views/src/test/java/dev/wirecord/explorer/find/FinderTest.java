package dev.wirecord.explorer.find;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinderTest {

    private static final Finder FINDER = new Finder(CodecRegistry.load());

    @Test
    void findsEveryMessageWithATopicId() {
        Set<String> expected = new TreeSet<>();
        for (ApiMessageType api : ApiMessageType.values()) {
            collect(api.name + "Request", api.requestSchemas(), expected);
            collect(api.name + "Response", api.responseSchemas(), expected);
        }
        Set<String> found = new TreeSet<>();
        for (FieldPlace field : FINDER.find("topic id").fields()) {
            for (int version = field.versions().lowest();
                    version <= field.versions().highest();
                    version++) {
                if (field.name().equals("topicId") && field.message().matches(".*(Request|Response)")) {
                    found.add(field.message() + " v" + version);
                }
            }
        }

        assertEquals(expected, found);
    }

    private static void collect(String message, Schema[] versions, Set<String> found) {
        for (int version = 0; version < versions.length; version++) {
            if (versions[version] != null && hasTopicId(versions[version])) {
                found.add(message + " v" + version);
            }
        }
    }

    private static boolean hasTopicId(Type type) {
        if (type instanceof Schema schema) {
            for (BoundField field : schema.fields()) {
                if (field.def.name.equals("topic_id") || hasTopicId(field.def.type)) {
                    return true;
                }
            }
            return false;
        }
        return type.arrayElementType().filter(FinderTest::hasTopicId).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "topic id, true",
        "TOPIC_ID, true",
        "topicId, true",
        "topic idpart, true",
        "opic, false",
        "topic ids, false"
    })
    void wordsBeginWhereWordsOfANameBegin(String text, boolean found) {
        assertEquals(found, new SearchWords(text).areIn("TopicIdPartition", ""));
    }

    @Test
    void findsApisAndErrorsByNumberAndName() {
        Findings byNumber = FINDER.find("42");

        assertEquals(
                List.of("DeleteGroups"), byNumber.apis().stream().map(Api::name).toList());
        assertEquals(List.of(KafkaError.INVALID_REQUEST), byNumber.errors());
        assertEquals(
                List.of(
                        KafkaError.UNKNOWN_TOPIC_ID,
                        KafkaError.INCONSISTENT_TOPIC_ID,
                        KafkaError.FETCH_SESSION_TOPIC_ID_ERROR),
                FINDER.find("topic id").errors());
        assertEquals(
                List.of(KafkaError.TOPIC_ALREADY_EXISTS),
                FINDER.find("TopicExistsException").errors());
    }

    @ParameterizedTest
    @CsvSource({
        "-1, UNKNOWN_SERVER_ERROR",
        "error 42, INVALID_REQUEST",
        "NOT_LEADER_FOR_PARTITION, NOT_LEADER_OR_FOLLOWER",
        "org.apache.kafka.common.errors.TimeoutException, REQUEST_TIMED_OUT"
    })
    void findsErrorsAsTheyAreLogged(String text, KafkaError error) {
        Findings found = FINDER.find(text);

        assertEquals(List.of(error), found.errors());
        assertEquals(List.of(), found.apis());
    }

    @Test
    void findsProposalsByNumberAndByWhatSchemasSay() {
        for (String text : List.of("KIP-516", "kip 516", "topic IDs")) {
            Set<String> messages = FINDER.find(text).proposals().stream()
                    .filter(note -> note.proposal().equals("KIP-516"))
                    .map(ProposalNote::message)
                    .collect(Collectors.toSet());
            assertTrue(messages.contains("FetchRequest"), text);
        }
    }

    @ParameterizedTest
    @CsvSource({"Fetch 12, 1", "FetchRequest 12, 1", "Produce 1, 0", "12, 12", "api key 12, 12"})
    void aNumberIsAVersionOnlyAfterAName(String text, int apiKey) {
        assertEquals(apiKey, FINDER.find(text).apis().getFirst().apiKey());
    }

    @Test
    @Tag("slow")
    void findsEveryApiByTheNamesOfItsMessages() {
        for (ApiMessageType api : ApiMessageType.values()) {
            for (String name : List.of(api.name + "Request", api.name + "ResponseData")) {
                assertEquals(
                        List.of((int) api.apiKey()),
                        FINDER.find(name).apis().stream().map(Api::apiKey).toList(),
                        name);
            }
        }
    }

    @Test
    void theSuffixOfAllRequestsFindsNoApi() {
        assertEquals(List.of(), FINDER.find("request").apis());
    }
}
