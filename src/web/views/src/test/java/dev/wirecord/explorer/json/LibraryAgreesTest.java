package dev.wirecord.explorer.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestDataJsonConverter;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseDataJsonConverter;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslAuthenticateResponseDataJsonConverter;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

/** Compares {@link WirecordJson} with kafka-clients and with the command for a few catalog messages. */
class LibraryAgreesTest {

    @Test
    void nestedStructsAndBitFields() {
        MetadataResponseData data = new MetadataResponseData();
        data.topics()
                .add(new MetadataResponseData.MetadataResponseTopic()
                        .setName("café")
                        .setTopicId(new Uuid(-1, 2))
                        .setTopicAuthorizedOperations(1 << AclOperation.READ.code())
                        .setPartitions(List.of(
                                new MetadataResponseData.MetadataResponsePartition().setReplicaNodes(List.of(1, 2)))));
        assertAgrees(MetadataResponse.class, data, 12, MetadataResponseDataJsonConverter::write, "[\"READ\"]");
    }

    @Test
    void taggedFieldsAndEnumerations() {
        FetchRequestData data = new FetchRequestData().setClusterId("c").setIsolationLevel((byte) 1);
        assertAgrees(FetchRequest.class, data, 15, FetchRequestDataJsonConverter::write, "READ_COMMITTED");
    }

    @Test
    void bytesAndErrorCodes() {
        Errors error = Errors.SASL_AUTHENTICATION_FAILED;
        SaslAuthenticateResponseData data =
                new SaslAuthenticateResponseData().setErrorCode(error.code()).setAuthBytes(new byte[] {-1, -2});
        assertAgrees(
                SaslAuthenticateResponse.class,
                data,
                0,
                SaslAuthenticateResponseDataJsonConverter::write,
                error.name());
    }

    private static <T, K extends ApiMessage> void assertAgrees(
            Class<T> type, K data, int version, BiFunction<K, Short, JsonNode> kafka, String enumName) {
        ByteBuffer body =
                MessageUtil.toByteBufferAccessor(data, (short) version).buffer();
        MessageCodec<T> codec = CodecRegistry.load().codec(type);
        T value = codec.at(version).decode(body.duplicate());
        WirecordJson<T> json = WirecordJson.of(codec);

        String expected = kafka.apply(data, (short) version).toString();
        assertEquals(expected, json.toJson(value, version));
        assertEquals(value, json.fromJson(expected, version));

        String named = json.withEnumNames().toJson(value, version);
        JsonDecoder command = new JsonDecoder(codec.schema(), version, RecordsForm.BASE64, NumbersForm.NAME);
        assertTrue(named.contains(enumName), named);
        assertEquals(command.decode(body).toString(), named);
        assertEquals(value, json.fromJson(named, version));
    }
}
