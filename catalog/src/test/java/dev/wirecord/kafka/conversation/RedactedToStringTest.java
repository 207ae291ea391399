package dev.wirecord.kafka.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.Secrets;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.kafka.AlterConfigsRequest_AlterableConfigBuilder;
import dev.wirecord.kafka.DescribeConfigsResponse_DescribeConfigsResourceResultBuilder;
import dev.wirecord.kafka.DescribeConfigsResponse_DescribeConfigsSynonymBuilder;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RedactedToStringTest {

    private static final String VALUE = "made-up";

    @Test
    void everyMessageWithConfigsHidesOnlySecretValues() {
        CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
        Set<String> withValues = new TreeSet<>();
        for (var api : registry.apis()) {
            if (Secrets.carriesConfigs(api.apiKey())) {
                for (MessageCodec<?> codec : List.of(registry.request(api.apiKey()), registry.response(api.apiKey()))) {
                    assertFalse(print(codec, "listener.name.x.ssl.key.password").contains(VALUE), codec.name());
                    if (print(codec, "retention.ms").contains(VALUE)) {
                        withValues.add(codec.name());
                    }
                }
            }
        }
        assertEquals(
                Set.of(
                        "AlterConfigsRequest",
                        "CreateTopicsRequest",
                        "CreateTopicsResponse",
                        "DescribeConfigsResponse",
                        "IncrementalAlterConfigsRequest",
                        "StreamsGroupDescribeResponse",
                        "StreamsGroupHeartbeatRequest"),
                withValues);
    }

    private static String print(MessageCodec<?> codec, String name) {
        int version = codec.versions().highest();
        FieldValues body = fill(codec.schema().body(), version, name);
        return codec.at(version)
                .decode(ValueWriter.write(codec.schema(), version, body))
                .toString();
    }

    /** Gives every struct of a message one instance, in which each string but a value is the name. */
    private static FieldValues fill(StructSchema struct, int version, String name) {
        Map<String, Object> values = new HashMap<>();
        for (FieldSchema field : struct.fields()) {
            StructSchema nested = field.struct();
            if (field.isPresent(version) && nested != null) {
                FieldValues element = fill(nested, version, name);
                values.put(field.name(), field.type() instanceof ArrayType ? List.of(element) : element);
            } else if (field.isPresent(version) && field.type() == ScalarType.STRING) {
                values.put(field.name(), field.name().equals("Value") ? VALUE : name);
            }
        }
        return new FieldValues(values, Collections.emptySortedMap());
    }

    @Test
    void aSensitiveConfigHidesItsValueAndSynonyms() {
        var config = new DescribeConfigsResponse_DescribeConfigsResourceResultBuilder()
                .name("plugin.pin")
                .value(VALUE)
                .synonyms(List.of(new DescribeConfigsResponse_DescribeConfigsSynonymBuilder()
                        .name("pin")
                        .value(VALUE)
                        .build()));

        assertTrue(config.build().toString().contains(VALUE));
        assertFalse(config.isSensitive(true).build().toString().contains(VALUE));
    }

    @Test
    void theFormatIsThatOfARecord() {
        var config = new AlterConfigsRequest_AlterableConfigBuilder().name("sasl.jaas.config");

        assertEquals(
                "AlterableConfig[name=sasl.jaas.config, value=***, unknownTaggedFields=[]]",
                config.value(VALUE).build().toString());
        assertEquals(
                "AlterableConfig[name=sasl.jaas.config, value=null, unknownTaggedFields=[]]",
                config.value(null).build().toString());
    }
}
