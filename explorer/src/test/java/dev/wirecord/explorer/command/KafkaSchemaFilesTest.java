package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.explorer.schemafiles.SchemaClassLoader;
import dev.wirecord.explorer.schemafiles.SchemaDirectories;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads the schema files of kafka-clients, unchanged and as a fork would edit them. */
class KafkaSchemaFilesTest {

    @TempDir
    private static Path kafka;

    @TempDir
    private Path directory;

    @BeforeAll
    static void extract() throws Exception {
        Path jar = Path.of(ApiKeys.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.list(zip.getPath("common/message"))) {
            List<Path> schemas =
                    files.filter(file -> file.toString().endsWith(".json")).toList();
            assertEquals(203, schemas.size());
            for (Path file : schemas) {
                Files.copy(file, kafka.resolve(file.getFileName().toString()));
            }
        }
    }

    private void edit(String message, String regex, String replacement) throws IOException {
        String original = Files.readString(kafka.resolve(message + ".json"));
        String edited = original.replaceAll(regex, replacement);
        assertNotEquals(original, edited);
        Files.writeString(directory.resolve(message + ".json"), edited);
    }

    private static List<String> customNames(Path... directories) {
        List<MessageSchema> files = SchemaDirectories.read(List.of(directories), /* keepsKafkaFiles= */ false);
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(new SchemaClassLoader(files, previous));
        try {
            return LoadedMessages.effective().entries().stream()
                    .filter(entry -> entry.recordName().startsWith(SchemaClassLoader.PACKAGE))
                    .map(CodecEntry::name)
                    .toList();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private Run explainCommitMarker(Path schemas) throws IOException {
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(
                7, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 5));
        Path partition = Files.createDirectories(directory.resolve("orders-0"));
        Path segment = Files.write(partition.resolve("00000000000000000000.log"), Utils.toArray(marker.buffer()));
        return Run.of("explain", "-f", segment.toString(), "--schemas=" + schemas)
                .expect(0);
    }

    @Test
    void unchangedFilesReplaceNothing() throws Exception {
        assertEquals(List.of(), customNames(kafka));
        assertEquals(Run.of("apis"), Run.of("apis", "--schemas=" + kafka));
        assertContains(explainCommitMarker(kafka).out(), "coordinatorEpoch: 5");
        try (RunningCommand serve = RunningCommand.start("serve", "--port=0", "--schemas=" + kafka)) {
            assertFalse(serve.page("index.html").contains("Your messages"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FetchRequest     | //.*             | ''
            FetchRequest     | "about": "[^"]*" | "about": ""
            FetchRequest     | 'The '           | 'The   '
            SyncGroupRequest | "bytes"          | "bytes", "zeroCopy": true
            """)
    void whitespaceMissingCommentsAndZeroCopyAreIgnored(String message, String regex, String replacement)
            throws IOException {
        edit(message, regex, replacement);

        assertEquals(List.of(), customNames(directory, kafka));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HeartbeatRequest    | "apiKey": 12                | "apiKey": 1012
            HeartbeatRequest    | "0-4"                       | "0-5"
            HeartbeatRequest    | "flexibleVersions": "4      | "flexibleVersions": "3
            HeartbeatRequest    | "broker"                    | "controller"
            HeartbeatRequest    | "fields"                    | "latestVersionUnstable": true, "fields"
            HeartbeatRequest    | // Version                  | // Our version
            HeartbeatRequest    | "about": "                  | "about": "Ours.
            HeartbeatRequest    | "int32"                     | "int64"
            HeartbeatRequest    | "versions": "3              | "versions": "2
            HeartbeatRequest    | "default": "null"           | "default": "none"
            HeartbeatRequest    | "groupId"                   | "topicName"
            MetadataResponse    | "nullableVersions": "12     | "nullableVersions": "11
            MetadataResponse    | "mapKey": true              | "mapKey": false
            MetadataResponse    | "ignorable": true           | "ignorable": false
            MetadataResponse    | "IsrNodes"                  | "InSyncNodes"
            LeaderAndIsrRequest | "apiKey": 4                 | "apiKey": 1004
            """)
    void anyOtherEditMakesACustomMessage(String message, String regex, String replacement) throws IOException {
        edit(message, regex, replacement);

        assertEquals(List.of(message), customNames(directory));
    }

    @Test
    void aChangedRecordIsReportedUntilItIsRenamed() throws IOException {
        edit("EndTxnMarker", "CoordinatorEpoch", "Epoch");
        assertContains(
                explainCommitMarker(directory).err(),
                "Kafka's EndTxnMarker will not be decoded",
                "the same name but another schema");

        edit("EndTxnMarker", "EndTxnMarker", "ForkMarker");
        Run renamed = explainCommitMarker(directory);
        assertContains(renamed.out(), "coordinatorEpoch: 5");
        assertEquals("", renamed.err());
    }

    @Test
    void anUnchangedFileCanBeSelectedLikeACustomOne() {
        assertSelectable("--schemas=" + kafka, "schemas.ConsumerProtocolAssignment");
    }

    @Test
    void aSiteWithoutTheCatalogHasThePagesOfUnchangedFiles(@TempDir Path site) throws IOException {
        Files.copy(kafka.resolve("MetadataRequest.json"), directory.resolve("MetadataRequest.json"));

        Run run = Run.of("site", "--custom-only", "--schemas=" + directory, "-o", site.toString())
                .expect(0);

        assertContains(Files.readString(site.resolve("index.html")), "Metadata");
        assertEquals("", run.err());
    }

    @Test
    void aValueOfAnUnchangedFileIsRecognizedAndHasReadableJson() throws IOException {
        Files.copy(kafka.resolve("EndTxnMarker.json"), directory.resolve("EndTxnMarker.json"));
        String schemas = "--schemas=" + directory;
        MemoryRecords batch =
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {0, 0, 0, 0, 0, 5}));
        Path partition = Files.createDirectories(directory.resolve("orders-0"));
        Path segment = Files.write(partition.resolve("00000000000000000000.log"), Utils.toArray(batch.buffer()));

        assertContains(Run.of("explain", "0000 00000005", schemas).expect(0).out(), "version-prefixed EndTxnMarker v0");
        assertContains(
                Run.of("explain", "-f", segment.toString(), "--json", "--value=orders=schemas.EndTxnMarker", schemas)
                        .expect(0)
                        .out(),
                "\"readable\"");
    }

    @Test
    void serveAcceptsAProjectThatImportsAKafkaRecord() throws Exception {
        String source =
                Repository.read("src/it/projects/schemas/src/main/java/org/example/parking/kafka/package-info.java");
        String classes =
                CompiledProject.compile(directory, "package-info", source).option("--class-path");

        try (RunningCommand serve = RunningCommand.start("serve", "--port=0", classes)) {
            assertContains(serve.page("ConsumerProtocolAssignment.html"), "AssignedPartitions");
        }
        assertSelectable(classes, "org.example.parking.kafka.ConsumerProtocolAssignment");
    }

    private static void assertSelectable(String option, String className) {
        assertContains(Run.of("schema", className, option).expect(0).out(), "AssignedPartitions");
        Run.of("explain", "0000000e 0012 0000 00000007 0004 74657374", "--value=orders=" + className, option)
                .expect(0);
    }
}
