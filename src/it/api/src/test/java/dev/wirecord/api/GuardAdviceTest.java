package dev.wirecord.api;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.FilterConnection;
import dev.wirecord.net.filter.Response;
import dev.wirecord.schema.EntityType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows the advice of a gateway that refuses own records, with the processor and a wire lock. */
@Tag("slow")
class GuardAdviceTest {

    private static final CodecRegistry CATALOG = CodecRegistry.of(new KafkaCodecs());
    private static final String DELETE_BLOCK = "delete the record's block from wire.lock, and run a clean build";

    /** Prefixes every name, and drops every topic id, which the broker then gets only in a lookup. */
    private static final Filter RENAMING = (request, context, next) -> next.send(request.rename(new EntityMapper() {
        @Override
        public String map(EntityType type, String name) {
            return "blue." + name;
        }

        @Override
        public boolean keepsTopicId(UUID id) {
            return false;
        }
    }));

    private static final Filter DENYING = Filter.authorize(
            (type, name, context) -> name.equals("a") ? KafkaError.GROUP_AUTHORIZATION_FAILED : KafkaError.NONE);

    /**
     * A record whose API a guard refuses.
     *
     * @param text the part of the source that the advice replaces with {@code corrected}
     * @param request the frame without its size prefix
     */
    record Case(String source, String advice, String text, String corrected, Filter filter, String request) {
        @Override
        public String toString() {
            return advice;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case(
                        """
                        @KafkaMessage(apiKey = 15, type = MessageType.REQUEST, versions = "0-2")
                        record DescribeGroupsRequest(List<String> ids) {}""",
                        "rename skips ids (give it @KafkaField(entityType = EntityType.GROUP_ID))",
                        "List<String> ids",
                        "@KafkaField(entityType = EntityType.GROUP_ID) List<String> ids",
                        RENAMING,
                        "000f 0000 00000001 0000 00000001 0001 61"),
                new Case(
                        """
                        @KafkaMessage(apiKey = 20, type = MessageType.REQUEST, versions = "6", flexible = "4+")
                        record DeleteTopicsRequest(List<Topic> topics, int timeoutMs) {
                            record Topic(@KafkaField(entityType = EntityType.TOPIC_NAME) Optional<String> name, UUID id) {}
                        }""",
                        "rename skips topics.id (give it @KafkaField(name = \"TopicId\"))",
                        "UUID id",
                        "@KafkaField(name = \"TopicId\") UUID id",
                        RENAMING,
                        "0014 0006 00000001 0000 00 02 00 00000000000000010000000000000001 00 00000000 00"),
                new Case(
                        """
                        @KafkaMessage(apiKey = 21, type = MessageType.REQUEST, versions = "0-1")
                        record DeleteRecordsRequest(Map<String, List<Partition>> topics, int timeoutMs) {
                            record Partition(int index, long offset) {}
                        }""",
                        "rename skips topics.key (replace the map with a list of records, and give that field"
                                + " @KafkaField(entityType = EntityType.TOPIC_NAME))",
                        "Map<String, List<Partition>> topics, int timeoutMs) {",
                        """
                        List<Topic> topics, int timeoutMs) {
                            record Topic(
                                    @KafkaField(entityType = EntityType.TOPIC_NAME) String name,
                                    List<Partition> partitions) {}""",
                        RENAMING,
                        "0015 0000 00000001 0000 00000001 0001 61 00000000 00000000"),
                new Case(
                        """
                        @KafkaMessage(apiKey = 22, type = MessageType.REQUEST, versions = "2", flexible = "2+")
                        record InitProducerIdRequest(@KafkaField(nullable = "0+") byte[] id, int timeoutMs) {}""",
                        "rename skips id (make it a String with @KafkaField(entityType = EntityType.TRANSACTIONAL_ID))",
                        ") byte[] id",
                        ", entityType = EntityType.TRANSACTIONAL_ID) String id",
                        RENAMING,
                        "0016 0002 00000001 0000 00 02 61 00000000 00"),
                new Case(
                        """
                        @KafkaMessage(apiKey = 30, type = MessageType.REQUEST, versions = "1")
                        record CreateAclsRequest(List<Acl> acls) {
                            record Acl(byte resourceType, String resourceName, byte matching, String principal,
                                    String host, byte operation, byte permission) {}
                        }""",
                        "rename skips acls.matching (give it @KafkaField(name = \"ResourcePatternType\"))",
                        "byte matching",
                        "@KafkaField(name = \"ResourcePatternType\") byte matching",
                        RENAMING,
                        "001e 0001 00000001 0000 00000001 02 0001 61 04 0000 0000 03 03"),
                new Case(
                        """
                        @KafkaMessage(apiKey = 42, type = MessageType.REQUEST, versions = "0-1")
                        record MyDeleteGroupsRequest(List<String> ids) {}""",
                        "groups miss ids. Write name = \"DeleteGroupsRequest\" in the @KafkaMessage of the request.",
                        "apiKey = 42,",
                        "apiKey = 42, name = \"DeleteGroupsRequest\",",
                        DENYING,
                        "002a 0000 00000001 0000 00000002 0001 61 0001 62"),
                new Case(
                        """
                        @KafkaMessage(apiKey = 47, type = MessageType.REQUEST, versions = "0")
                        record OffsetDeleteRequest(String groupId, List<Topic> topics) {
                            record Topic(String title, @SuppressWarnings("wirecord") int partitionCount) {}
                        }""",
                        "groups miss Kafka's Topics.Name (declare it, and the fields that contain it, with Kafka's names,"
                                + " types and tags)",
                        "String title",
                        "String name",
                        DENYING,
                        "002f 0000 00000001 0000 0001 67 00000001 0001 61 00000000"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void brokerGetsTheSameRequestAsWithTheCatalog(Case sample, @TempDir Path directory) throws Exception {
        Path lock = directory.resolve("wire.lock");
        List<String> expected = forwarded(CATALOG, sample);

        Run before = run(sample.source(), sample, lock, directory.resolve("before"));

        assertEquals(List.of(), before.forwarded());
        assertEquals(1, before.warnings().size(), before.warnings()::toString);
        String warning = before.warnings().get(0);
        assertTrue(warning.startsWith("If shop.") && warning.contains(sample.advice()), warning);
        if (warning.contains(DELETE_BLOCK)) {
            String locked = Files.readString(lock);
            Files.writeString(lock, locked.substring(0, locked.indexOf("\nshop.")));
        }

        String corrected = sample.source().replace(sample.text(), sample.corrected());
        assertEquals(new Run(expected, List.of()), run(corrected, sample, lock, directory.resolve("after")));
    }

    private record Run(List<String> forwarded, List<String> warnings) {}

    private static Run run(String record, Case sample, Path lock, Path directory) throws Exception {
        Path classes = compile(record, lock, directory);
        List<String> warnings = new CopyOnWriteArrayList<>();
        Handler collector = new Handler() {
            @Override
            public void publish(LogRecord line) {
                warnings.add(
                        line.getThrown() == null
                                ? line.getMessage()
                                : line.getThrown().getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger logger = Logger.getLogger("dev.wirecord.net");
        logger.addHandler(collector);
        try (URLClassLoader loader = Compilation.loader(classes)) {
            var own = (CodecProvider)
                    loader.loadClass("shop.Codecs").getConstructor().newInstance();
            return new Run(forwarded(CATALOG.with(own), sample), warnings);
        } finally {
            logger.removeHandler(collector);
        }
    }

    private static Path compile(String record, Path lock, Path directory) throws IOException {
        Path sources = Files.createDirectories(directory.resolve("sources"));
        Files.writeString(sources.resolve("Messages.java"), """
                package shop;

                import dev.wirecord.annotation.*;
                import java.util.*;

                public interface Messages {
                """ + record + "}");
        return Compilation.compile(
                sources,
                directory,
                "-Awirecord.provider=shop.Codecs",
                "-Awirecord.lock=" + lock,
                "-Awirecord.lock.mode=update");
    }

    /** Returns the frames that the broker gets. */
    private static List<String> forwarded(CodecRegistry registry, Case sample) throws Exception {
        byte[] request = HexFormat.of().parseHex(sample.request().replace(" ", ""));
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + request.length)
                .putInt(request.length)
                .put(request)
                .flip();
        List<String> forwarded = new ArrayList<>();
        try (FilterConnection connection = FilterChain.of(sample.filter())
                .withRegistry(registry)
                .connect(InetSocketAddress.createUnresolved("client", 1))) {
            connection
                    .handle(frame, sent -> {
                        byte[] bytes = new byte[sent.buffers()[0].remaining()];
                        sent.buffers()[0].get(bytes);
                        forwarded.add(HexFormat.of().formatHex(bytes));
                        return completedFuture(Response.disconnect());
                    })
                    .response()
                    .toCompletableFuture()
                    .get(1, TimeUnit.MINUTES);
        }
        return forwarded;
    }
}
