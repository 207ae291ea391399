package dev.wirecord.upgrade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.oracle.Difference;
import dev.wirecord.oracle.Differential;
import dev.wirecord.oracle.DifferentialResult;
import dev.wirecord.oracle.bridge.KafkaLibrary;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the newest catalog with the newest Kafka on few samples. The catalog module has the thorough comparison. */
@Tag("slow")
class KafkaClientsAgreeTest {

    private static final String IMPORTER = "processor/src/main/java/dev/wirecord/processor/schemas";
    private static final int INSTANCES = 3;

    private final KafkaLibrary kafka = KafkaLibrary.onClassPath();

    @Test
    void theCatalogHasEveryApiOfKafka() {
        ManualWork.assertNone(
                "pom.xml",
                "set newest-catalog to the catalog of Kafka " + NewestKafka.RELEASE + "; this one lacks",
                NewestKafka.apis().stream()
                        .filter(api -> !api.versions().isNone())
                        .filter(api -> Catalog.NEWEST.requests().stream()
                                .noneMatch(request -> request.apiKey() == api.apiKey()
                                        && request.versions().contains(api.versions())))
                        .map(api -> api.name() + " " + api.versions())
                        .toList());
    }

    @Test
    void everyMessageHasKafkasBytesInEveryVersion() {
        List<String> different = new ArrayList<>();
        DifferentialResult total = DifferentialResult.NOTHING;
        for (MessageCodec<?> codec : Catalog.NEWEST.codecs()) {
            if (kafka.versions(codec.schema()).isNone()) {
                if (!isKept(codec)) {
                    different.add(codec.name() + " (KafkaLibrary finds no class)");
                }
                continue;
            }
            try {
                total = total.plus(
                        Differential.of(codec, kafka).instances(INSTANCES).run());
            } catch (IllegalArgumentException e) {
                different.add(codec.name() + " (" + e.getMessage() + ")");
            }
        }
        for (Difference difference : total.differences()) {
            System.out.println(difference);
            different.add(difference.message() + " v" + difference.version());
        }

        ManualWork.assertNone(
                IMPORTER, "make these messages agree with Kafka's classes; the test's output has the bytes", different);
        assertTrue(total.written() >= total.messageVersions() && total.messageVersions() > 0, total::toString);
    }

    /** Returns whether an earlier catalog has the message, so that the importer keeps it after Kafka has deleted it. */
    private static boolean isKept(MessageCodec<?> codec) {
        return Catalog.ALL.stream()
                .filter(catalog -> !catalog.equals(Catalog.NEWEST))
                .flatMap(catalog -> catalog.codecs().stream())
                .anyMatch(earlier ->
                        earlier.recordType().getName().equals(codec.recordType().getName()));
    }
}
