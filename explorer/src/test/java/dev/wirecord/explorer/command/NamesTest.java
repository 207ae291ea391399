package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

/** Numbers by name, in trees and, on request, in JSON. */
class NamesTest {

    /** A group that may be read and described, which are bits 3 and 8, and one that does not exist. */
    private static final String GROUPS = hex(
            new DescribeGroupsResponseData()
                    .setGroups(List.of(
                            new DescribedGroup().setGroupId("a").setAuthorizedOperations(0x108),
                            new DescribedGroup().setGroupId("b").setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()))),
            6);

    private static String hex(Message body, int version) {
        ByteBuffer bytes =
                MessageUtil.toByteBufferAccessor(body, (short) version).buffer();
        return HexFormat.of().formatHex(bytes.array(), bytes.arrayOffset(), bytes.arrayOffset() + bytes.limit());
    }

    private static Run run(String command, String... options) {
        List<String> arguments = new ArrayList<>(List.of(command, "-rb", "-a", "DescribeGroups", "-v", "6"));
        arguments.addAll(List.of(options));
        arguments.add(GROUPS);
        return Run.of(arguments.toArray(String[]::new)).expect(0);
    }

    @Test
    void treesHaveThem() {
        String out = run("explain").out();

        assertTrue(out.contains("= 69 (GROUP_ID_NOT_FOUND) "), out);
        assertTrue(out.contains("= 264 (READ|DESCRIBE) "), out);
        assertTrue(out.contains("= -2147483648 "), out);
    }

    @Test
    void jsonHasThemOnRequest() {
        assertEquals(69, run("decode").json().at("/groups/1/errorCode").intValue());
        assertEquals(
                "GROUP_ID_NOT_FOUND",
                run("decode", "--names").json().at("/groups/1/errorCode").textValue());
        assertEquals(
                "[\"READ\",\"DESCRIBE\"]",
                run("decode", "--names")
                        .json()
                        .at("/groups/0/authorizedOperations")
                        .toString());
        assertTrue(!run("explain", "--json").out().contains("GROUP_ID_NOT_FOUND"));
        assertTrue(run("explain", "--json", "--names").out().contains("\"69 (GROUP_ID_NOT_FOUND)\""));
    }

    @Test
    void encodeReadsThem() {
        String json = run("decode", "--names").out();

        assertEquals(
                GROUPS + "\n",
                Run.withInput(json, "encode", "DescribeGroups", "-r", "-v", "6")
                        .expect(0)
                        .out());
        assertEquals(
                hex(
                                new GetTelemetrySubscriptionsResponseData()
                                        .setAcceptedCompressionTypes(List.of((byte) 4, (byte) 1)),
                                0)
                        + "\n",
                Run.of("encode", "GetTelemetrySubscriptions", "-r", "-v", "0", """
                        {"throttleTimeMs": 0, "errorCode": "NONE", "clientInstanceId": "AAAAAAAAAAAAAAAAAAAAAA",
                        "subscriptionId": 0, "acceptedCompressionTypes": ["ZSTD", "GZIP"], "pushIntervalMs": 0,
                        "telemetryMaxBytes": 0, "deltaTemporality": false, "requestedMetrics": []}""")
                        .expect(0)
                        .out());
    }

    /** The names are those of Kafka's ConfigResource.Type. */
    @Test
    void namesMayBeInAnyCase() {
        String json =
                "{\"resources\": [{\"resourceType\": \"%s\", \"resourceName\": \"t\", \"configurationKeys\": null}],"
                        + " \"includeSynonyms\": false, \"includeDocumentation\": false}";
        String[] encode = {"encode", "DescribeConfigs", "-v", "4"};

        assertEquals(
                Run.withInput(json.formatted(ConfigResource.Type.BROKER.name()), encode)
                        .expect(0),
                Run.withInput(json.formatted("broker"), encode));
        String err = Run.withInput(json.formatted("brokers"), encode).expect(1).err();
        for (ConfigResource.Type type : ConfigResource.Type.values()) {
            assertTrue(err.contains(type.name()), err);
        }
    }

    @Test
    void aNameThatIsNoneIsAnError() {
        assertEquals(
                "wirecord: HeartbeatResponse v0, errorCode: found the string \"NOTHING\", expected an int16: a whole number"
                        + " from -32768 to 32767, or the name of an error\n",
                Run.of("encode", "Heartbeat", "-r", "-v", "0", "{\"errorCode\": \"NOTHING\"}")
                        .expect(1)
                        .err());
    }
}
