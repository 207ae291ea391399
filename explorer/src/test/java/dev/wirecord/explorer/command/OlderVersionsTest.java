package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Versions that Kafka 4 dropped. The bytes are written by hand after the protocol guide of Kafka 3.9. */
class OlderVersionsTest {

    private static final String DROPPED = "Kafka 4 no longer has this version: the schema is that of Kafka 3.9.";

    /** ListOffsets v0: replica -1, topic "t", partition 3, the latest timestamp, one offset. */
    private static final String BODY = "ffffffff 00000001 0001 74 00000001 00000003 ffffffffffffffff 00000001";

    /** The same behind its size, and a header of key 2, version 0, correlation id 7 and client id "me". */
    private static final String FRAME = "0000002b 0002 0000 00000007 0002 6d65 " + BODY;

    @Test
    void requestsAreExplained() {
        List<String> lines = Run.of("explain", FRAME).expect(0).out().lines().toList();

        assertEquals(DROPPED, lines.get(1));
        assertEquals("ListOffsetsRequest v0, request header v1, 47 bytes on the wire", lines.get(3));
        assertTrue(lines.stream().anyMatch(line -> line.matches(".*MaxNumOffsets +int32 += 1 .*")), lines::toString);
    }

    @Test
    void bodiesAndResponsesAreExplained() {
        Run body = Run.of("explain", "--body", "--api", "ListOffsets", "--version", "0", BODY);
        assertTrue(body.expect(0).out().contains("ListOffsetsRequest v0"), body.out());
        // An API that Kafka 4 does not have at all: error 41, no partitions.
        Run response = Run.of("explain", "-rb", "--api", "ControlledShutdown", "-v", "v0", "0029 00000000");
        assertTrue(response.expect(0).out().contains("= 41 (NOT_CONTROLLER) "), response.out());
    }

    @Test
    void jsonGoesBothWays() {
        Run json = Run.of("decode", FRAME).expect(0);

        assertEquals(3, json.json().at("/topics/0/partitions/0/partitionIndex").intValue());
        Run encoded = Run.withInput(
                json.out(),
                "encode",
                "ListOffsets",
                "-v",
                "0",
                "--frame",
                "--client-id",
                "me",
                "--correlation-id",
                "7");
        assertEquals(FRAME.replace(" ", "") + "\n", encoded.expect(0).out());
    }

    @Test
    void versionsThatNoKafkaHasStayUnknown() {
        assertEquals(
                "wirecord: ListOffsetsRequest has versions 1-11, not 99\n",
                Run.of("smallest", "ListOffsets", "--version", "99").expect(2).err());
        assertTrue(Run.of("smallest", "Fetch", "--version", "0").expect(0).out().startsWith("FetchRequest v0, "));
    }
}
