package dev.wirecord.upgrade;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.frame.HeaderVersions;
import dev.wirecord.record.Compression;
import dev.wirecord.record.ControlType;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.junit.jupiter.api.Test;

/** Covers the tables of the frame and batch formats. */
class WireConstantsTest {

    @Test
    void everyControlRecordTypeIsKnown() {
        assertKnown(
                "ControlRecordType",
                ControlType.values(),
                "record/ControlType.java",
                "add these types, and their messages to explain/ControlRecords.java");
    }

    @Test
    void everyCompressionTypeIsKnown() {
        assertKnown(
                "CompressionType",
                Compression.values(),
                "record/Compression.java",
                "implement these compression types");
    }

    private static void assertKnown(String enumeration, Enum<?>[] ours, String file, String task) {
        Set<String> missing =
                new TreeSet<>(EnumerationsTest.kafkaConstants(enumeration).values());
        Stream.of(ours).map(Enum::name).forEach(missing::remove);
        ManualWork.assertNone(Sources.RUNTIME + file, task, missing);
    }

    @Test
    void headerVersionsAreKafkas() {
        List<String> wrong = new ArrayList<>();
        for (MessageCodec<?> request : Catalog.INSTANCE.requests()) {
            int apiKey = request.apiKey();
            Versions flexibleResponses =
                    Catalog.INSTANCE.registry().response(apiKey).flexible();
            for (int version : Catalog.each(request.versions().intersect(NewestKafka.versions(apiKey)))) {
                ApiMessageType kafka = ApiMessageType.fromApiKey((short) apiKey);
                int requestHeader = kafka.requestHeaderVersion((short) version);
                int responseHeader = kafka.responseHeaderVersion((short) version);
                if (requestHeader != HeaderVersions.request(apiKey, version, request.flexible())
                        || responseHeader != HeaderVersions.response(apiKey, version, flexibleResponses)) {
                    wrong.add(kafka.name + " v" + version + " (request " + requestHeader + ", response "
                            + responseHeader + ")");
                }
            }
        }

        ManualWork.assertNone(Sources.RUNTIME + "frame/HeaderVersions.java", "return these header versions", wrong);
    }
}
