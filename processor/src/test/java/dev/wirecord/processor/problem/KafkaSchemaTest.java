package dev.wirecord.processor.problem;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which records are compared with Kafka's schemas, and the notes about Java types. The catalog tests plain records. */
class KafkaSchemaTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            25 AddOffsetsToTxnRequest 0-4 3+ | String a, Instant b, @(type = WireType.UINT16) int c, Optional<String> d |
            25 AddOffsetsToTxnRequest 0-2 none | String a, Producer b, String c | record Producer(long id, short epoch) {}
            25 AddOffsetsToTxnRequest 3-4 0+ | @(adapter = LongText.class) String a, Id b, short c, byte[] d | @KafkaValue record Id(long id) {}
            12 HeartbeatResponse 1-5 4+ | int a, @(versions = '5+') long fork, KafkaError b, @(versions = '4+', tag = 0) int c |
            12 HeartbeatResponse 0-4 4+ | @(versions = '1+', defaultValue = '9') int a, short b |
            12 HeartbeatResponse 0-4 4+ | @(versions = '1-2') int a, @(versions = '3+') int b, short c |
            20 DeleteTopicsRequest 1-3 none | List<String> topics, int timeout |
            3 MetadataRequest 4 none | Optional<Set<String>> topics, byte create |
            18 ApiVersionsResponse 0 none | short error, Map<Short, Range> keys | record Range(short min, short max) {}
            18 ApiVersionsResponse 3 3+ | short a, List<Key> b, int c, @(tag = 1, absent = '-1') OptionalLong d | record Key(short a, short b, short c) {} @KafkaRetired record Old(@(tag = 0) int e) {}
            63 BrokerHeartbeatRequest 1 0+ | int a, @(defaultValue = '-1') long b, long c, boolean d, boolean e, @(tag = 0) Optional<List<UUID>> f |
            22 InitProducerIdRequest 3-6 2+ | Optional<String> a, int b, @(absent = '-1') OptionalLong c, @(defaultValue = '0') short d |
            22 InitProducerIdRequest 3 2+ | Optional<String> a, int b, @(absent = '0') OptionalLong c, @SuppressWarnings('wirecord') short d |
            22 InitProducerIdResponse 3-6 2+ | int a, short b, long c, short d |
            """)
    @Tag("slow")
    void equalBytesInKafkasStableVersionsGetNoNote(String header, String components, String nested) throws IOException {
        assertEquals("", compile(message(header, components, nested)));
        assertTrue(
                compile(message(header, "double extra, " + components, nested)).contains("[KafkaFieldExtra] extra"));
    }

    @Test
    void correctListWithTheNameOfAnotherVersionsFieldGetsNoNote() throws IOException {
        assertEquals(
                "",
                compile(message(
                        "20 DeleteTopicsRequest 1-3 none",
                        "List<Topic> topics, int timeoutMs",
                        "record Topic(String name) {}")));
    }

    /** The wrong component is between {@code <<} and {@code >>}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            20 DeleteTopicsRequest 1-5 4+ | List<String> names, <<Duration timeout>> | | int timeoutMs
            20 DeleteTopicsRequest 1-5 4+ | List<String> names, <<OptionalInt timeout>> | | int timeoutMs
            20 DeleteTopicsRequest 1-5 4+ | <<List<Name> names>>, int timeout | record Name(String name) {} | List<String> topicNames
            20 DeleteTopicsRequest 1-5 4+ | <<List<Name> topics>>, int timeout | record Name(String name) {} | List<String> topicNames
            20 DeleteTopicsResponse 1-3 none | int a, <<Map<String, Integer> errors>> | | List<DeletableTopicResult> responses
            22 InitProducerIdRequest 3 2+ | Optional<String> a, int b, <<OptionalInt id>>, @(defaultValue = '-1') short c | | @(absent = '-1') OptionalLong producerId
            22 InitProducerIdRequest 3 2+ | Optional<String> a, int b, @(defaultValue = '-1') long c, <<Optional<Short> epoch>> | | @(absent = '-1') Optional<Short> producerEpoch
            22 InitProducerIdRequest 2-3 2+ | Optional<String> a, int b, <<Id id>>, @(versions = '3+', absent = '-1') Optional<Short> c | @KafkaValue record Id(long id) {} | @(versions = '3+', defaultValue = '-1') Input.InitProducerIdRequest.Id id
            11 JoinGroupRequest 0-1 none | String a, int b, <<OptionalInt c>>, String d, String e, Map<String, byte[]> f | | @(versions = '1+', absent = '-1', ignorable = true) OptionalInt rebalanceTimeoutMs
            11 JoinGroupRequest 0-1 none | String a, int b, <<@(absent = '0') OptionalInt c>>, String d, String e, Map<String, byte[]> f | | @(versions = '1+', absent = '-1', ignorable = true) OptionalInt rebalanceTimeoutMs
            12 HeartbeatResponse 0 none | <<Optional<KafkaError> error>> | | KafkaError errorCode
            3 MetadataRequest 3-4 none | Optional<Set<String>> a, <<byte create>> | | @(versions = '4+', defaultValue = '1') byte create
            10 FindCoordinatorRequest 0-1 none | String a, <<byte type>> | | @(versions = '1+') byte type
            60 DescribeClusterRequest 0-1 0+ | boolean a, <<Kind kind>> | enum Kind { @KafkaCode(1) BROKERS, @KafkaCode(2) CONTROLLERS } | @(versions = '1+', defaultValue = '1') Input.DescribeClusterRequest.Kind kind
            60 DescribeClusterRequest 0-1 0+ | boolean a, <<Kind kind>> | enum Kind { @KafkaCode(0) BROKERS } | @(versions = '1+', defaultValue = '1') byte endpointType
            26 EndTxnRequest 0-3 3+ | String a, long b, short c, <<Result result>> | enum Result { ABORT, COMMIT } | boolean committed
            12 HeartbeatRequest 0-4 4+ | String a, int b, String c, <<Optional<String> instance>> | | @(versions = '3+') Optional<String> instance
            33 AlterConfigsRequest 0-2 2+ | List<Resource> a, boolean b | record Resource(byte a, String b, <<Map<String, String> c>>) {} | List<AlterableConfig> configs
            18 ApiVersionsResponse 3 3+ | short a, <<Map<Short, Range> b>>, int c | record Range(short min, short max) {} | List<ApiVersion> apiKeys
            20 DeleteTopicsRequest 4-5 4+ | <<List<Name> names>>, int timeout | record Name(@(entityType = EntityType.TOPIC_NAME) String name) {} | @(entityType = EntityType.TOPIC_NAME) List<String> topicNames
            22 InitProducerIdRequest 2-3 2+ | Optional<String> a, int b, <<@(entityType = EntityType.PRODUCER_ID, absent = '0') OptionalLong id>>, @(versions = '3+', defaultValue = '-1') short c | | @(versions = '3+', absent = '-1', entityType = EntityType.PRODUCER_ID) OptionalLong producerId
            3 MetadataResponse 0-1 none | List<Broker> a, <<int controller>>, @SuppressWarnings('wirecord') List<String> b | record Broker(@(entityType = EntityType.BROKER_ID) int a, String b, int c, @(versions = '1+') Optional<String> d) {} | @(versions = '1+', defaultValue = '-1', entityType = EntityType.BROKER_ID, ignorable = true) int controller
            84 ReadShareGroupStateRequest 0 0+ | <<@(entityType = EntityType.GROUP_ID) List<String> groupId>>, @SuppressWarnings('wirecord') List<String> b | | @(entityType = EntityType.GROUP_ID) String groupId
            18 ApiVersionsResponse 3 3+ | short a, <<Key b>>, int c | record Key(short a, short b, short c) {} | List<Key> apiKeys
            18 ApiVersionsResponse 3 3+ | short a, List<Key> b, int c, <<@(tag = 0) long finalizedFeaturesEpoch>> | record Key(short a, short b, short c) {} | @(versions = '3+', tag = 1, defaultValue = '-1', ignorable = true) long finalizedFeaturesEpoch
            """)
    void theAdvisedComponentClearsTheNote(String header, String components, String nested, String advised)
            throws IOException {
        String wrong = declaration(header, components, nested);
        String log = compile(file(wrong.replaceAll("<<(.*)>>", "$1")));

        assertEquals(List.of("KafkaFieldDiffers"), ids(log), log);
        assertEquals(List.of(expand(advised)), Page.matches("Write `(.*?)`", log));
        String records = String.join("", Page.matches("and declare `(.*?)`", log));
        assertEquals("", compile(file(wrong.replaceAll("<<.*>>", advised) + records)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            25 AddOffsetsToTxnRequest 3 3+ | String groupId, long pid, short epoch, String txnId | in this order: txnId, pid, epoch, groupId.
            25 AddOffsetsToTxnRequest 3 3+ | String group, long pid, short epoch, String transactionalId | in this order: transactionalId, pid, epoch, group.
            1 FetchRequest 4 none | int replica, int maxBytes, int waitTime, int min, byte level, List<Topic> topics | in this order: replica, waitTime, min, maxBytes, level, topics.
            39 RenewDelegationTokenResponse 1 none | short error, Instant expiry, int throttle, int throttleTime | [KafkaFieldExtra] throttle is
            39 RenewDelegationTokenResponse 1 none | short error, Instant expiry, int throttleTimeMS, int throttleTime | [KafkaFieldExtra] throttleTime is
            38 CreateDelegationTokenResponse 1 none | short a, String b, String c, Instant expiryTimestamp, Instant issueTimestamp, Instant d, String e, byte[] f, int g | in this order: a, b, c, issueTimestamp, expiryTimestamp, d, e, f, g.
            11 JoinGroupRequest 0 none | String a, int rebalanceTimeoutMs, int timeout, String b, String c, Map<String, byte[]> d | [KafkaFieldExtra] rebalanceTimeoutMs is
            21 DeleteRecordsRequest 0-1 none | Map<String, Map<Integer, Integer>> offsets, int timeoutMs | as []struct(string, []struct(int32, int32)), but in Kafka's DeleteRecordsRequest v0, Topics is encoded as []struct(string, []struct(int32, int64)).
            """)
    void oneMistakeGetsOneNoteThatIdentifiesIt(String header, String components, String expected) throws IOException {
        String nested = "record Topic(String name, List<Part> parts) {} record Part(int id, long offset, int max) {}";
        String log = compile(message(header, components, nested));

        assertEquals(1, ids(log).size(), log);
        assertTrue(log.contains(expected), log);
    }

    @Test
    void newRecordKeepsTheEntityTypeOfTheListThatItReplaces() throws IOException {
        String log = compile(message(
                "3 MetadataRequest 9 9+",
                "@(entityType = EntityType.TOPIC_NAME) List<String> topics, boolean a, boolean b, boolean c",
                ""));

        assertEquals(
                List.of(expand("record MetadataRequestTopic(@(entityType = EntityType.TOPIC_NAME) String name) {}")),
                Page.matches("and declare `(.*?)`", log));
    }

    @Test
    void missingFieldsGetOnlyTheEntityTypesThatTheMessageUses() throws IOException {
        String log = compile(message(
                "24 AddPartitionsToTxnRequest 3-4 3+",
                "@(versions = '0-3', entityType = EntityType.TRANSACTIONAL_ID) String v3AndBelowTransactionalId",
                ""));

        assertEquals(List.of("TRANSACTIONAL_ID) String transactionalId"), Page.matches("EntityType\\.(.*?),", log));
    }

    @Test
    void aRecordThatReplacesAMapKeepsItsKafkaErrorAndOptional() throws IOException {
        String log = compile(message(
                "23 OffsetForLeaderEpochResponse 2 none",
                "int throttle, Map<String, Map<Integer, End>> topics",
                "record End(KafkaError error, OptionalInt leaderEpoch, long offset) {}"));

        assertTrue(
                log.contains(expand("record EpochEndOffset(KafkaError errorCode, int partition,"
                        + " @(absent = '-1') OptionalInt leaderEpoch, @(defaultValue = '-1') long endOffset) {}")),
                log);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10 FindCoordinatorRequest 1 none | String key, Kind kind | byte keyType
            12 HeartbeatResponse 0 none      | Kind error            | short errorCode
            """)
    void anEnumIsKeptByFollowingTheSecondAdvice(String header, String components, String number) throws IOException {
        String log = compile(message(header, components, "enum Kind { FIRST, SECOND }"));

        assertEquals(List.of(number), Page.matches("Write `(.*?)`", log));
        assertTrue(log.contains("use `@KafkaCode` to"), log);
        String width = String.join("", Page.matches("`(@KafkaEnum.*?)`", log));
        String coded = width + " enum Kind { @KafkaCode(0) FIRST, @KafkaCode(1) SECOND }";
        assertEquals("", compile(message(header, components, coded)));
    }

    @Test
    void aRecordThatTwoMessagesShareIsCopiedFirst() throws IOException {
        String shared = "record Topic(String name, List<Part> parts) {} record Part(int index, long value) {}";
        String delete = declaration("21 DeleteRecordsRequest 0 none", "List<Topic> topics, int timeout", "");
        String commit = declaration(
                "8 OffsetCommitRequest 5 none",
                "String group, @(defaultValue = '-1') int generation, String member, List<Topic> topics",
                "%s");

        // The message with the note comes first, so the other one is not yet known when it is read.
        String log = compile(file(commit.replace("%s", "") + delete + shared));

        assertEquals(List.of("KafkaFieldMissing"), ids(log), log);
        assertTrue(
                log.contains(
                        "Because shop.Input.DeleteRecordsRequest also uses Part, first give"
                                + " Input.OffsetCommitRequest.topics its own copy of Topic and Part, and edit only the copy. Add"),
                log);
        String copy = shared.replace(
                "long value", "long value, " + Page.matches("Add `(.*?)`", log).get(0));
        assertEquals("", compile(file(commit.replace("%s", copy) + delete + shared)));
    }

    @Test
    void aRecordForTwoDifferentStructsOfOneMessageIsCopiedFirst() throws IOException {
        String log = compile(message(
                "18 ApiVersionsResponse 3 3+",
                "short a, List<Key> b, int c, @(tag = 0) List<Range> supported, @(tag = 1, absent = '-1') OptionalLong d,"
                        + " @(tag = 2) List<Range> finalized",
                "record Key(short a, short b, short c) {} record Range(String name, short minVersion, int max) {}"));

        assertEquals(
                List.of(
                        "finalized also uses Range, first give Input.ApiVersionsResponse.supported its own copy of Range"),
                Page.matches("Because (.*?), and edit", log));
    }

    @Test
    void aMissingDefaultIsNotedForEveryJavaTypeOfANumber() throws IOException {
        String request = declaration(
                "8 OffsetCommitRequest 2 none",
                "String a, %sGeneration generation, String b, %sDuration retention, Map<String, List<Part>> c",
                "@KafkaValue record Generation(int id) {} record Part(int a, long b, Optional<String> c) {}");

        String log = compile(file(request.replace("%s", "")));

        assertEquals(
                List.of("`defaultValue = \"-1\"` on generation and retention"), Page.matches("Write (.*?)\\. ", log));
        assertEquals("", compile(file(request.replace("%s", "@(defaultValue = '-1') "))));
        assertEquals("", compile(file(request.replace("%s", "@(defaultValue = '0') "))));
    }

    @Test
    void theWireLockAcceptsADefaultOfZeroAndKafkasDefaultOnlyInANewBlock() throws IOException {
        Path lock = directory.resolve("wire.lock");
        String option = "-Awirecord.lock=" + lock;
        String request = declaration(
                "22 InitProducerIdRequest 0-4 2+",
                "Optional<String> id, int timeout, @(versions = '3+'%s) long pid, @(versions = '3+'%s) short epoch",
                "");
        JavaFileObject withKafkasDefault = file(request.replace("%s", ", defaultValue = '-1'"));

        assertEquals(
                List.of("KafkaDefaultMissing"),
                ids(workspace().withOption(option).compile(file(request.replace("%s", "")))));
        assertEquals("", workspace().withOption(option).compile(file(request.replace("%s", ", defaultValue = '0'"))));
        String error = workspace().withOption(option).compile(withKafkasDefault);
        assertTrue(error.contains("delete the block of shop.Input.InitProducerIdRequest"), error);

        Files.writeString(lock, Files.readString(lock).replaceFirst("(?s)shop\\.Input\\.InitProducerIdRequest:.*", ""));
        assertEquals("", workspace().withOption(option).compile(withKafkasDefault));
    }

    @Test
    void noteForAMissingFieldStatesItsGuess() throws IOException {
        String response = declaration(
                "1 FetchResponse 16 12+",
                "int throttleTimeMs, short errorCode, int sessionId, List<Topic> responses",
                "record Topic(UUID topicId, List<Partition> partitions) {}"
                        + " record Partition(short errorCode, int %s, Optional<byte[]> records) {}");

        String guessed = compile(file(response.replace("%s", "partitionId")));
        String renamed = compile(file(response.replace("%s", "partitionIndex")));

        assertEquals(
                List.of("partitionId is Kafka's PreferredReadReplica. If a component stands for another field,"
                        + " first give it that field's name, and compile again."),
                Page.matches(
                        "`int partitionIndex` at the start\\. This assumes that (.*?) If the difference", guessed));
        assertTrue(renamed.contains("in this order: partitionIndex, errorCode, records."), renamed);
        assertFalse(renamed.contains("assumes"), renamed);
    }

    @Test
    void adviceForANewVersionKeepsTheComponentsOfTheCorrectVersions() throws IOException {
        String header = "24 AddPartitionsToTxnResponse 0-4 3+";
        String nested = "record Topic(String topic, List<Partition> partitionErrors) {}"
                + " record Partition(int partition, short errorCode) {}";

        String log = compile(message(header, "int throttleTimeMs, List<Topic> errors", nested));

        List<String> written = Page.matches("Write `(.*?)`", log);
        assertEquals(
                List.of(expand("@(versions = '0-3') List<Input.AddPartitionsToTxnResponse.Topic> errors")), written);
        String added = Page.matches("Add `(.*?)` after throttleTimeMs", log).get(0);
        String records = String.join("", Page.matches("and declare `(.*?)`", log));
        assertEquals(
                "", compile(message(header, "int throttleTimeMs, " + added + ", " + written.get(0), nested + records)));
    }

    @Test
    void adviceForOlderVersionsAddsTheirListOnce() throws IOException {
        String log = compile(message(
                "20 DeleteTopicsRequest 1-6 4+",
                "List<Topic> topics, int timeoutMs",
                "record Topic(Optional<String> name, UUID topicId) {}"));

        assertEquals(
                List.of(
                        expand("@(versions = '0-5', ignorable = true) List<String> topicNames"),
                        expand("@(versions = '6+') List<Input.DeleteTopicsRequest.Topic> topics")),
                Page.matches("(?:Add|Write) `(.*?)`", log));
    }

    @Test
    void aFieldOfOtherVersionsDoesNotStandForTheFieldInItsPosition() throws IOException {
        String log = compile(message(
                "11 JoinGroupRequest 0 none",
                "String a, int rebalanceTimeoutMs, String b, String c, Map<String, byte[]> d",
                ""));

        assertEquals(List.of("rebalanceTimeoutMs"), Page.matches("\\[KafkaFieldExtra] (\\w+)", log));
        assertEquals(List.of("int sessionTimeoutMs"), Page.matches("Add `(.*?)`", log));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | 12   | %s) record MyHeartbeatResponse(long a) {}
            true  | 12   | interface Heartbeat { %s) record Response(long a) {} }
            true  | 12   | %s, name = 'HeartbeatResponse') record Pong(long a) {}
            true  | 12   | %s) record HeartbeatResponseV0(long a) {}
            true  | 12   | %s) record HeartbeatV0Response(long a) {}
            true  | 12   | %s) record Heartbeat_Response_v0(long a) {}
            true  | 12   | %s) record KafkaHeartBeatResponseBody(long a) {}
            true  | 12   | %s) record HeartbeatResponseDataV0(long a) {}
            true  | 12   | %s) record HeartbeatRespMessage(long a) {}
            true  | 12   | %s) record HeartbeatsResponse(long a) {}
            true  | 12   | interface HeartbeatResponse { %s) record V0(long a) {} }
            true  | 18   | %s) record APIVersionResponse(long a, List<Key> b) { record Key(short a, short b, short c) {} }
            false | 12   | %s) record HeartbeatDataResponse(long a) {}
            false | 12   | %s) record HeartbeatResponseTime(long a) {}
            false | 12   | %s) record NoheartbeatResponse(long a) {}
            false | 999  | %s) record HeartbeatResponse(long a) {}
            false | 12   | %s) record StockResponse(long a) {}
            false | 13   | %s) record HeartbeatResponse(long a) {}
            false | 1012 | %s) record HeartbeatResponse(long a) {}
            false | 12   | @SuppressWarnings('wirecord') %s) record HeartbeatResponse(long a) {}
            false | 12   | %s) record HeartbeatResponse(@SuppressWarnings('wirecord') long a) {}
            """)
    void aNoteNeedsKafkasKeyAndName(boolean isNoted, int key, String declaration) throws IOException {
        String annotation =
                "@KafkaMessage(type = MessageType.RESPONSE, versions = '0', flexible = 'none', apiKey = " + key;

        assertEquals(
                isNoted ? List.of("KafkaFieldDiffers") : List.of(),
                ids(compile(file(declaration.replace("%s", annotation)))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2  | OffsetResponse                  | ListOffsetsResponse
            2  | KafkaOffsetsResponseV1          | ListOffsetsResponse
            10 | KafkaGroupCoordinatorResponse   | FindCoordinatorResponse
            2  | CommitOffsetResponse            |
            2  | Commit_OffsetResponse           |
            2  | CommitKafkaOffsetResponse       |
            10 | ElectGroupCoordinatorResponse   |
            10 | OffsetResponse                  |
            """)
    void formerNameAllowsOnlyThePrefixKafka(int key, String name, String original) throws IOException {
        String log = compile(file(
                "@KafkaMessage(type = MessageType.RESPONSE, versions = '1', flexible = 'none', apiKey = %d) record %s() {}"
                        .formatted(key, name)));

        assertEquals(original == null ? List.of() : List.of(original), Page.matches("Kafka's (\\w+) v1", log));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | METADATA          | 12 | FeatureLevelRecord
            true  | METADATA          | 21 | ZkMigrationStateRecord
            true  | COORDINATOR_KEY   | 1  | OffsetCommitKey
            true  | COORDINATOR_VALUE | 0  | ShareSnapshotValue
            true  | COORDINATOR_VALUE | 0  | TransactionLogValue
            false | METADATA          | 13 | FeatureLevelRecord
            false | METADATA          | 12 | MyFeatureLevelRecord
            false | METADATA          | 21 | ZkMigrationRecord
            false | METADATA          | 12 | HeartbeatResponse
            false | COORDINATOR_VALUE | 1  | OffsetCommitKey
            """)
    void storedRecordNeedsKafkasNameTypeAndTypeId(boolean isNoted, String type, int id, String name)
            throws IOException {
        String log =
                compile(file("@KafkaMessage(type = MessageType.%s, apiKey = %d, versions = '0') record %s(double a) {}"
                        .formatted(type, id, name)));

        assertEquals(
                isNoted ? List.of(name) : List.of(),
                Page.matches("Kafka's (\\w+) v0", log).stream().distinct().toList());
    }

    @Test
    void swappedTimeoutsOfACoordinatorsValueAreNotedInTheTypeData() throws IOException {
        String value = """
                @KafkaMessage(type = MessageType.DATA, versions = '1')
                record GroupMetadataValue(String type, int generation, Optional<String> protocol, Optional<String> leader, List<Member> members) {}
                record Member(String id, String client, String host, int %s, int %s, byte[] subscription, byte[] assignment) {}
                """;

        String log = compile(file(value.formatted("sessionTimeout", "rebalanceTimeout")));

        assertEquals(List.of("KafkaFieldOrder"), ids(log), log);
        assertTrue(log.contains("host, rebalanceTimeout, sessionTimeout, subscription"), log);
        assertEquals("", compile(file(value.formatted("rebalanceTimeout", "sessionTimeout"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | %s) record OffsetCommitKey(double a) {}
            true  | %s) record TransactionLogValue() {}
            true  | %s, name = 'ShareSnapshotValue') record Snapshot(double a) {}
            true  | %s) record OffsetCommitKey(List<Short> a) {}
            false | %s) record MyOffsetCommitKey(double a) {}
            false | %s) record OffsetcommitKey(double a) {}
            false | %s) record ConfigRecord(double a) {}
            false | %s) record HeartbeatRequest(double a) {}
            false | %s) record OffsetCommitKey(short version, String group, String topic, int partition) {}
            false | %s) record OffsetCommitKey(@(type = WireType.UINT16) int version, String group) {}
            false | %s) record OffsetCommitKey(Prefix prefix, String group) { record Prefix(short version) {} }
            false | @KafkaEvent(byName = false) record OffsetCommitValue(double a) {}
            """)
    void dataNeedsTheExactNameOfACoordinatorsRecordAndNoPrefix(boolean isNoted, String declaration) throws IOException {
        String log = compile(file(declaration.replace("%s", "@KafkaMessage(type = MessageType.DATA, versions = '0'")));

        assertEquals(isNoted, log.contains("[KafkaField"), log);
    }

    @Test
    void coordinatorsValueInTheTypeDataMayOmitKafkasLowerTagsAlsoAfterAnExport() throws IOException {
        Path exported = directory.resolve("schemas");
        JavaFileObject value = file("""
                @KafkaMessage(type = MessageType.DATA, versions = '1', flexible = '1+')
                record TransactionLogValue(long id, short epoch, int timeout, byte status, Optional<List<Topic>> topics,
                        long updated, long started, @(tag = 1, defaultValue = '-1') long nextProducerId) {}
                record Topic(String name, List<Integer> partitions) {}
                """);

        assertEquals("", workspace().withOption("-Awirecord.export=" + exported).compile(value));
        assertEquals(
                "",
                workspace()
                        .withOption("-Awirecord.schemas=" + exported)
                        .compile(JavaFileObjects.forSourceString(
                                "imported.package-info", "@dev.wirecord.annotation.KafkaSchemas package imported;")));
    }

    @Test
    void signedPortIsNotedUnderAnyName() throws IOException {
        String request = declaration(
                "80 AddRaftVoterRequest 0 0+",
                "Optional<String> a, int b, int c, UUID d, List<Listener> e",
                "record Listener(String name, String host, %s) {}");

        for (String signed : List.of("short port", "Short number")) {
            String log = compile(file(request.formatted(signed)));

            assertEquals(List.of("KafkaFieldDiffers"), ids(log), log);
            assertTrue(log.contains("as int16, but in Kafka's AddRaftVoterRequest v0, Port is encoded as uint16"), log);
            assertEquals(List.of(expand("@(type = WireType.UINT16) int port")), Page.matches("Write `(.*?)`", log));
        }
        assertEquals("", compile(file(request.formatted("@(type = WireType.UINT16) int port"))));
        assertEquals("", compile(file(request.formatted("@SuppressWarnings('wirecord') short port"))));
    }

    @Test
    void theNameThatTheErrorAdvisesIsComparedWithKafkasSchema() throws IOException {
        String request = declaration("18 ApiVersionsRequest 2 none", "long extra", "")
                .replace(") record ApiVersionsRequest", "%s) record APIVersionRequestV2");

        String error = workspace().withOption("-proc:only").compile(file(request.replace("%s", "")));

        assertEquals(List.of("name = \"ApiVersionsRequest\""), Page.matches("Write `(.*?)`", error));
        assertEquals(
                List.of("KafkaFieldExtra"), ids(compile(file(request.replace("%s", ", name = 'ApiVersionsRequest'")))));
    }

    @Test
    void suppressingAComponentCoversNeitherItsRecordNorItsNeighbours() throws IOException {
        String log = compile(message(
                "18 ApiVersionsResponse 0 none",
                "int error, @SuppressWarnings('wirecord') List<Key> keys",
                "record Key(int key, short min) {}"));

        assertEquals(
                List.of("Key", "error", "key"),
                Page.matches("\\[Kafka\\w+] (\\w+)", log).stream().sorted().toList());
    }

    @Test
    void suppressingAMovedComponentHidesNoOtherMove() throws IOException {
        String header = "25 AddOffsetsToTxnRequest 3 3+";
        String moved = "@SuppressWarnings('wirecord') String groupId, ";

        assertEquals(
                "",
                compile(message(header, moved + "String transactionalId, long producerId, short producerEpoch", "")));
        assertEquals(
                List.of("KafkaFieldOrder"),
                ids(compile(
                        message(header, moved + "String transactionalId, short producerEpoch, long producerId", ""))));
    }

    @Test
    void aRequestThatNeverSendsNullGetsOnlyANoteThatHidesNoError() throws IOException {
        String header = "22 InitProducerIdRequest 3 2+";
        String request = "%s String transactionalId, int timeout, @(defaultValue = '-1') long id, %s short epoch";

        String log = compile(message(header, request.formatted("", "@(defaultValue = '-1')"), ""));

        assertTrue(log.contains("Note: [KafkaNullRejected]") && !log.contains("error:"), log);
        assertEquals(
                List.of("KafkaNullRejected", "KafkaDefaultMissing"),
                ids(compile(message(header, request.formatted("", ""), ""))));
    }

    @Test
    void aRecordOfAnotherModuleIsNotedAtTheComponentThatUsesIt() throws IOException {
        Workspace library = workspace();
        assertEquals("", library.compile(source("shop.Key", "public record Key(int apiKey, short min) {}")));

        String log = workspace()
                .with(library)
                .compile(message("18 ApiVersionsResponse 0 none", "short error, List<Key> keys", ""));

        assertEquals(
                List.of("Key lacks the field MaxVersion", "Key.apiKey is encoded as int32"),
                Page.matches("Input.java:.*?] (.*?)(?:,| of)", log));
    }

    @Test
    void theManualShowsTheNoteOfItsRecordWithAWrongType() throws IOException {
        Page page = Page.read("reference/existing-formats.md");
        String log = compile(file(page.blocks("java").get(0).replace("long producerId", "int producerId")));

        assertEquals(
                List.of(page.blocks("text").get(0).strip().replaceAll("\\s+", " ")), Page.matches("(\\[Kafka.*)", log));
    }

    @ParameterizedTest
    @CsvSource({
        "MyProduceRequest, 0, ProduceRequest",
        "Produce.Request, 0, ProduceRequest",
        "FetchResponseV16, 1, FetchResponse",
        "KafkaFetchResponseBody, 1, FetchResponse",
        "APIVersionsRequest, 18, ApiVersionsRequest",
        "ApiVersionRequest, 18, ApiVersionsRequest",
        "OffsetRequest, 2, ListOffsetsRequest",
        "KafkaOffsetsRequest, 2, ListOffsetsRequest",
        "GroupCoordinatorRequest, 10, FindCoordinatorRequest",
        "CommitOffsetRequest, 2,",
        "FetchDataRequest, 1,",
        "StockRequest, 1,"
    })
    void theNameOfARecordSelectsKafkasSchema(String name, int apiKey, String schema) throws IOException {
        String record = declaration(apiKey + " " + name.replaceFirst(".*\\.", "") + " 4 none", "double a", "");
        String log = compile(file(name.contains(".") ? "interface Produce { " + record + " }" : record));

        assertEquals(
                schema == null ? List.of() : List.of(schema),
                Page.matches("Kafka's (\\w+) v4", log).stream().distinct().toList());
    }

    private String compile(JavaFileObject source) throws IOException {
        String log = workspace().withOption("-proc:only").compile(source);
        assertFalse(log.replace("error: [Kafka", "").contains("error:") || log.contains("warning:"), log);
        assertFalse(log.replace("Note: [KafkaNullRejected]", "").contains("Note: [Kafka"), log);
        return log;
    }

    private Workspace workspace() throws IOException {
        return new Workspace(Files.createTempDirectory(directory, "classes"));
    }

    private static List<String> ids(String log) {
        return Page.matches(": \\[(\\w+)]", log);
    }

    private static JavaFileObject message(String header, String components, String nested) {
        return file(declaration(header, components, nested));
    }

    /** Declares a message; the header has its API key, name, versions and flexible versions. */
    private static String declaration(String header, String components, String nested) {
        String[] words = header.split(" ", -1);
        String type = words[1].endsWith("Request") ? "REQUEST" : "RESPONSE";
        return "@KafkaMessage(apiKey = %s, type = MessageType.%s, versions = '%s', flexible = '%s') record %s(%s) { %s }"
                .formatted(words[0], type, words[2], words[3], words[1], components, nested == null ? "" : nested);
    }

    private static JavaFileObject file(String declarations) {
        return source("shop.Input", """
                import dev.wirecord.conversation.KafkaError;
                import dev.wirecord.type.*;
                import java.time.*;
                import java.util.*;
                class Input { %s }
                """.formatted(expand(declarations)));
    }

    private static String expand(String text) {
        return text.replace("@(", "@KafkaField(").replace('\'', '"');
    }
}
