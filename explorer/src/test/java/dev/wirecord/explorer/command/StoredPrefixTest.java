package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.site.Site;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Explains the records of Kafka's internal topics as Kafka's own classes serialize them. */
class StoredPrefixTest {

    private static final Site SITE = new Site(CodecRegistry.load(), false);

    private static Run run(String command, String message, int version, byte[] bytes) {
        return Run.of(
                command,
                "--body",
                "-a",
                message,
                "-v",
                "" + version,
                HexFormat.of().formatHex(bytes));
    }

    /** Decodes a record, and checks that both commands report its prefix. */
    private static JsonNode decode(String message, int version, byte[] bytes, String prefix) {
        String note = "The bytes begin with " + prefix + ". Offsets count from after it.";
        assertContains(run("explain", message, version, bytes).expect(0).out(), note);
        Run decoded = run("decode", message, version, bytes).expect(0);
        assertEquals(List.of(note), decoded.err().lines().skip(1).toList());
        return decoded.json();
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, 3, 4})
    void aCoordinatorValueFollowsItsVersion(short version) {
        byte[] value = MessageUtil.toVersionPrefixedBytes(version, new OffsetCommitValue().setOffset(5000));

        JsonNode json = decode("OffsetCommitValue", 4, value, "an int16 version prefix, " + version);

        assertEquals(5000, json.get("offset").asInt());
    }

    @Test
    void aCoordinatorKeyFollowsItsTypeId() {
        byte[] key = MessageUtil.toCoordinatorTypePrefixedBytes(
                new OffsetCommitKey().setGroup("billing").setTopic("orders"));

        assertEquals(
                "billing",
                decode("OffsetCommitKey", 0, key, "an int16 record type number prefix, 1")
                        .get("group")
                        .asText());
        // This key has the same fields, but another record type number.
        run("decode", "LegacyOffsetCommitKey", 0, key).expect(1);
    }

    @Test
    void aMetadataRecordFollowsThreeVarints() {
        var record = new ApiMessageAndVersion(new ProducerIdsRecord().setNextProducerId(5000), (short) 0);
        var cache = new ObjectSerializationCache();
        ByteBuffer bytes = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
        MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(bytes));

        JsonNode json = decode(
                "ProducerIdsRecord",
                0,
                bytes.array(),
                "a metadata record prefix: frame version 1, record type number 15, version 0");

        assertEquals(5000, json.get("nextProducerId").asInt());
        assertContains(
                run("explain", "ProducerIdsRecord", 0, new byte[] {1, 15})
                        .expect(1)
                        .out(),
                "Invalid bytes: brokerId");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OffsetCommitValue            | int16 version
            OffsetCommitKey              | int16 record type number
            TopicRecord                  | frame version, record type number and version, as unsigned varints
            ConsumerProtocolSubscription | int16 version
            """)
    void aPageNamesThePrefixThatItOmits(String message, String prefix) {
        assertContains(
                SITE.page(message + ".html").orElseThrow(), "<dt>Stored prefix, not shown</dt><dd>" + prefix + "</dd>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RequestHeader", "LeaderChangeMessage", "QuorumStateData"})
    void aPageOfAMessageWithoutAPrefixNamesNone(String message) {
        assertFalse(SITE.page(message + ".html").orElseThrow().contains("Stored prefix"));
    }
}
