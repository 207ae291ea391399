package dev.wirecord.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pins the field names of Kafka 4.4 by which secrets are found. After Kafka renames one, a recording can still be read with
 * a fork's records or schema files that have the old name, so add the new name here and never replace the old one.
 */
class SecretFieldNamesTest {

    @ParameterizedTest
    @CsvSource({"19, Name", "32, Name", "33, Name", "44, Name", "88, Key", "89, Key"})
    void masksTheValueOfASecretConfig(int apiKey, String nameField) {
        FieldValues masked = mask(apiKey, Map.of(nameField, "ssl.key.password", "Value", "s3cret"));

        assertEquals(Map.of(nameField, "ssl.key.password", "Value", "***"), masked.fields());
    }

    @Test
    void masksTheValueOfAConfigThatTheBrokerMarksAsSensitive() {
        assertEquals(
                "***",
                mask(32, Map.of("Name", "pin", "Value", "s3cret", "IsSensitive", true))
                        .get("Value"));
    }

    @Test
    void masksAnErrorMessageThatMayQuoteASecret() {
        assertEquals("***", mask(33, Map.of("ErrorMessage", "Invalid: s3cret")).get("ErrorMessage"));
    }

    private static FieldValues mask(int apiKey, Map<String, Object> values) {
        StructSchema body = StructSchema.of(
                "Config",
                values.keySet().stream()
                        .map(name -> FieldSchema.of(
                                name, values.get(name) instanceof Boolean ? ScalarType.BOOL : ScalarType.STRING))
                        .toArray(FieldSchemaBuilder[]::new));
        MessageSchema message = new MessageSchema(
                "Config",
                MessageType.RESPONSE,
                apiKey,
                Versions.range(0, 0),
                Versions.NONE,
                List.of(),
                false,
                body,
                "");
        return new FieldMasker(apiKey, /* keepsRecords= */ false, /* masksErrorMessages= */ true)
                .mask(new FrameBody(message, 0, new FieldValues(values, Collections.emptySortedMap())));
    }
}
