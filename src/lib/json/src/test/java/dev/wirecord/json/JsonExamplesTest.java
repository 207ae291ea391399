package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the exact output of typical conversions. */
class JsonExamplesTest {

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Order(long id, Status status) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Invoice(BigDecimal total, LocalDate due, OptionalInt priority, Map<String, String> labels) {}

    @Test
    void examplesPrintTheExpectedText(@TempDir Path schemas) throws IOException {
        Files.writeString(
                schemas.resolve("Order.json"),
                SchemaPrinter.print(CodecRegistry.load().codec(Order.class).schema()));
        StringWriter printed = new StringWriter();
        runExamples(new PrintWriter(printed), schemas);
        assertEquals("""
                {"id":7,"status":1}
                {"id":7,"status":"PAID"}
                Order[id=8, status=NEW]
                {"total":{"scale":2,"unscaled":"B88="},"due":19753,"priority":null,"labels":[{"key":"a","value":"b"}]}
                {"total":19.99,"due":"2024-01-31","priority":null,"labels":{"a":"b"}}
                0000000000000000000701
                {"id":7,"status":"PAID"}
                Order v0, staus: Order has no such member; did you mean status?
                """.lines().toList(), printed.toString().lines().toList());
    }

    private static void runExamples(PrintWriter out, Path schemas) {
        WirecordJson<Order> json = WirecordJson.of(Order.class);
        out.println(json.toJson(new Order(7, Status.PAID), 0));
        out.println(json.withEnumNames().toJson(new Order(7, Status.PAID), 0));
        out.println(json.fromJson("{\"id\": 8, \"status\": \"NEW\"}", 0));
        WirecordJson<Invoice> invoices = WirecordJson.of(Invoice.class);
        Invoice invoice =
                invoices.fromJson("{\"total\": 19.99, \"due\": \"2024-01-31\", \"labels\": {\"a\": \"b\"}}", 0);
        out.println(invoices.toJson(invoice, 0));
        out.println(invoices.withReadableValues().toJson(invoice, 0));

        SchemaJson stored = SchemaJson.of(SchemaFiles.read(schemas.resolve("Order.json")));
        byte[] value = stored.fromJson("{\"id\": 7, \"status\": \"PAID\"}", Versions.parse("0+"));
        out.println(HexFormat.of().formatHex(value));
        out.println(stored.withReadableValues().toJson(value));

        try {
            json.fromJson("{\"id\": 8, \"staus\": 0}", 0);
        } catch (WirecordJsonException e) {
            out.println(e.getMessage());
        }
    }
}
