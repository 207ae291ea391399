package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.internal.ApiChecksums;
import dev.wirecord.support.Page;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The vectors of format.md, whose checksums are those of zlib. */
class ChecksumVectorsTest extends ServiceFixture {

    // tag::api[]
    @KafkaMessage(apiKey = 1893, versions = "0-1", flexible = "1+")
    record FindRequest(
            String item,
            @KafkaField(versions = "1+") long afterId,
            @KafkaField(versions = "1+", tag = 0) int limit) implements KafkaRequest<FindResponse> {}

    @KafkaMessage(apiKey = 1893, versions = "0-1", flexible = "1+")
    record FindResponse(
            int count,
            @KafkaField(versions = "1+", ignorable = true) Optional<Place> place,
            @KafkaField(versions = "1+", ignorable = true) Map<String, Long> prices,
            @KafkaField(versions = "1+", ignorable = true) ByteBuffer photo) {
        record Place(String city) {}
    }
    // end::api[]

    private static final Page SECTION = Page.read("reference/format.md").section("The checksum of a version");

    @Test
    void theTextsAreThoseOfTheManual() {
        List<String> texts = SECTION.rows().stream()
                .filter(row -> row.getFirst().matches("\\d"))
                .map(row -> Page.code(row.get(1)).getFirst())
                .toList();

        CodecRegistry registry = CodecRegistry.load();
        assertEquals(
                texts, List.of(ApiChecksums.describe(registry, 1893, 0), ApiChecksums.describe(registry, 1893, 1)));
        SECTION.assertShowsExamplesOf(ChecksumVectorsTest.class);
    }

    @ParameterizedTest
    @EnumSource
    void aServiceSendsTheEntryOfTheManual(Host host) throws Exception {
        String entry = SECTION.blocks("text").getLast().replaceAll("\\s", "");
        Filter handler = Filter.serve(FindRequest.class, (_, _) -> new CompletableFuture<>());
        byte[] request = new Frames(CodecRegistry.load())
                .encodeRequest(
                        new RequestHeader(ApiKeys.API_VERSIONS, 3, 1, "test"),
                        new ApiVersionsRequestBuilder()
                                .clientSoftwareName("a")
                                .clientSoftwareVersion("1")
                                .build());
        try (KafkaConnection client = to(start(host, List.of(handler))).open()) {
            ByteBuffer response = client.sendFrame(ByteBuffer.wrap(request)).get();

            String hex = HexFormat.of().formatHex(response.array());
            assertTrue(hex.contains(entry), hex);
        }
    }
}
