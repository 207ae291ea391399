package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.bytes;
import static dev.wirecord.connect.Messages.converter;
import static dev.wirecord.connect.Messages.schemaText;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.connect.GenerationsTest.Cart;
import dev.wirecord.connect.GenerationsTest.First;
import dev.wirecord.connect.GenerationsTest.Next;
import dev.wirecord.connect.GenerationsTest.TaggedCart;
import dev.wirecord.connect.Messages.Payment;
import dev.wirecord.connect.Messages.Refund;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.support.Page;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DroppedFieldsWarningTest {

    private static final byte[] WITH_NESTED_TAG = bytes(new TaggedCart(List.of(new TaggedCart.TaggedLine(2, 10))));

    private final Logger log = Logger.getLogger(WirecordConverter.class.getName());
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void captureLog() {
        log.setFilter(record -> !warnings.add(record.getLevel() + " " + record.getMessage()));
    }

    @AfterEach
    void restoreLog() {
        log.setFilter(null);
    }

    @Test
    void warnsOnceAndStillDeliversTheKnownFields() {
        WirecordConverter converter = converter(Cart.class);

        for (String topic : List.of("carts", "carts", "other")) {
            assertEquals(
                    "Struct{lines=[Struct{count=2}]}",
                    converter.toConnectData(topic, WITH_NESTED_TAG).value().toString());
        }

        assertEquals(
                List.of("WARNING Dropping unknown tagged fields from topic carts: the schema Cart in"
                        + " value.converter.schema.text lacks them, so they are new or were removed. If they are new,"
                        + " update the schema and restart the tasks with POST /connectors/<name>/restart?includeTasks=true."
                        + " This is logged once for each task and schema"),
                warnings);
    }

    @Test
    void warnsForEachConverterAndNamesTheConfigThatSetsTheSchema(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("Cart.json"), schemaText(Cart.class));
        Map<String, String> configs = Map.of(
                "schema.file", file.toString(),
                "topic.inherited.decimal.scale", "2",
                "topic.own.schema.text", schemaText(Cart.class));

        for (boolean isKey : List.of(true, false)) {
            WirecordConverter converter = new WirecordConverter();
            converter.configure(configs, isKey);
            List.of("inherited", "unlisted", "own").forEach(topic -> converter.toConnectData(topic, WITH_NESTED_TAG));
        }

        assertEquals(
                List.of(
                        "key.converter.schema.file",
                        "key.converter.topic.own.schema.text",
                        "value.converter.schema.file",
                        "value.converter.topic.own.schema.text"),
                Page.matches("Cart in (\\S+)", warnings.toString()));
    }

    @Test
    void doesNotWarnAboutKnownRetiredOrKeptFields() {
        converter(TaggedCart.class).toConnectData("t", WITH_NESTED_TAG);
        converter(Next.class).toConnectData("t", bytes(new First(7, "123", "a@b")));
        converter(Cart.class, "keep.unknown.tags", "true").toConnectData("t", WITH_NESTED_TAG);
        converter(Cart.class, "topic.t.keep.unknown.tags", "true").toConnectData("t", WITH_NESTED_TAG);

        assertEquals(List.of(), warnings);
    }

    @Test
    void doesNotWarnAboutARejectedRecord() {
        byte[] unknownCase =
                bytes(new Refund(BigDecimal.ONE, new Payment.Other(TaggedFields.of(TaggedField.of(7, (byte) 1)))));

        assertThrows(DataException.class, () -> converter(Refund.class).toConnectData("t", unknownCase));
        assertEquals(List.of(), warnings);
    }

    @Test
    void doesNotWarnForTheSchemaOfACopy() {
        String schema = """
                {"type": "data", "name": "Summary", "validVersions": "1", "flexibleVersions": "0+", "fields": [
                  {"name": "Id", "type": "string", "versions": "0+", "about": "[wirecord: message event copy-of=Order] "}]}
                """;
        // Version 1, the id "a", and tag 7 with one byte.
        byte[] stored = HexFormat.of().parseHex("0001" + "0261" + "01070100");

        converter(Cart.class, "schema.text", schema).toConnectData("t", stored);
        assertEquals(List.of(), warnings);

        converter(Cart.class, "schema.text", schema.replace(" copy-of=Order", ""))
                .toConnectData("t", stored);
        assertEquals(1, warnings.size());
    }

    @Test
    void convertsAndWarnsInAModuleThatCannotReadSlf4j() throws Exception {
        List<Path> modulePath = new ArrayList<>();
        for (Class<?> type : List.of(
                WirecordConverter.class,
                SchemaJson.class,
                TaggedFields.class,
                ObjectMapper.class,
                JsonParser.class,
                JsonProperty.class,
                BOMInputStream.class,
                DataException.class,
                KafkaException.class)) {
            modulePath.add(Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
        String module = "dev.wirecord.connect";
        var modules = ModuleLayer.boot()
                .configuration()
                .resolve(ModuleFinder.of(modulePath.toArray(Path[]::new)), ModuleFinder.of(), List.of(module));
        // SLF4J stays on the class path, which only Kafka's automatic modules can read.
        Class<?> type = ModuleLayer.boot()
                .defineModulesWithOneLoader(modules, getClass().getClassLoader())
                .findLoader(module)
                .loadClass(WirecordConverter.class.getName());
        Object converter = type.getConstructor().newInstance();

        type.getMethod("configure", Map.class, boolean.class)
                .invoke(converter, Map.of("schema.text", schemaText(Cart.class), "schemas.enable", "false"), false);
        Object converted =
                type.getMethod("toConnectData", String.class, byte[].class).invoke(converter, "t", WITH_NESTED_TAG);

        assertEquals(
                "Struct{lines=[Struct{count=2}]}",
                converted.getClass().getMethod("value").invoke(converted).toString());
        assertEquals(
                List.of("Unknown config", "Dropping unknown"),
                Page.matches("WARNING (\\w+ \\w+)", warnings.toString()));
    }
}
