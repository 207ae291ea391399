package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the lock's advice in a schema file. A single quote stands for a double one. */
@Tag("slow")
class SchemaAdviceTest extends OrderFixture {

    private static final String QTY = "{'name': 'Qty', 'type': 'int32', 'versions': '0+'}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            QTY, {'name': 'Port', 'type': 'uint16', 'versions': '0+'} | 0 | port=0 | {'name': 'Port', 'type': 'uint16', 'versions': '0+', 'tag': 0, 'taggedVersions': '0+'}
            QTY, {'name': 'Group', 'type': 'string', 'versions': '0+', 'entityType': 'groupId'} | 0-1 | group= | {'name': 'Group', 'type': 'string', 'versions': '1+', 'entityType': 'groupId'}
            {'name': 'Qty', 'type': 'int64', 'versions': '0+'}  | 0-1 | newQty=0    | {'name': 'NewQty', 'type': 'int64', 'versions': '1+'}
            {'name': 'Qty', 'type': 'uuid', 'versions': '0+'}   | 0-1 | newQty=0000 | {'name': 'NewQty', 'type': 'uuid', 'versions': '1+'}
            {'name': 'Qty', 'type': 'string', 'versions': '0+'} | 0-1 | newQty=null | {'name': 'NewQty', 'type': 'string', 'versions': '1+', 'nullableVersions': '1+', 'default': 'null'}
            {'name': 'Qty', 'type': '[]Line', 'versions': '0+', 'fields': [QTY]} | 0-1 | newQty=null | {'name': 'NewQty', 'type': '[]Line', 'versions': '1+', 'fields': [...], 'nullableVersions': '1+', 'default': 'null'}
            """)
    void advisedFieldKeepsStoredValues(String edited, String versions, String read, String field) throws IOException {
        String error = error(QTY, edited.replace("QTY", QTY));

        assertTrue(error.contains("`" + field + "`") && error.contains("`'validVersions': '0-1'`"), error);
        assertReads("Order[qty=3, " + read, versions, QTY + ", " + field.replace("...", QTY));
    }

    @Test
    void removedFieldIsEndedAndNotRetired() throws IOException {
        String attributes = "'versions': '0'";

        String error = error(QTY, "");

        assertTrue(error.contains("give it `" + attributes + "`, with `'validVersions': '0-1'` on Order"), error);
        assertReads("Order[qty=3", "0-1", QTY.replace("'versions': '0+'", attributes));
    }

    @Test
    void replacedVersionGetsTheRangeThatKeepsStoredValues() throws IOException {
        assertEquals("", compile(clean("-proc:only"), "0", QTY));

        String log = compile(clean("-proc:only"), "1", QTY);

        assertReads(
                "Order[qty=3",
                Page.matches("Write `\"validVersions\": \"(.+?)\"`", log).get(0),
                QTY);
    }

    @Test
    void newNumberReadsAsTheDefaultThatReplacesItsZero() throws IOException {
        String error = error(QTY, QTY + ", " + QTY.replace("Qty", "Tip"));

        assertTrue(error.contains("tip reads as zero, unless you add a `default` now"), error);
        assertReads(
                "Order[qty=3, tip=5", "0", QTY + ", " + Page.code(error).get(0).replace("}", ", 'default': '5'}"));
    }

    @Test
    void removedTagOfANestedStructMustBeRestored() throws IOException {
        String line = "{'name': 'Line', 'type': 'Line', 'versions': '0+', 'fields': [" + QTY + "%s]}";

        String error = error(
                line.formatted(", {'name': 'Tip', 'type': 'int8', 'versions': '0+', 'tag': 0, 'taggedVersions': '0+'}"),
                line.formatted(""));

        assertTrue(error.contains("Restore it. The locked versions still need tip."), error);
    }

    @Test
    void aNewNullableStructIsNullInOldValuesUnlessACommentInTheLockConfirmsItsDefault() throws IOException {
        String fields = QTY + ", {'name': 'Line', 'type': 'Line', 'versions': '0+', 'tag': 0, 'taggedVersions': '0+',"
                + " 'nullableVersions': '0+', %s 'fields': [" + QTY + "]}";
        String error = error(QTY, fields.formatted(""));
        String released = Files.readString(lock());
        assertTrue(error.contains("[LockDefaultZero]") && error.contains("'default': 'null'"), error);

        assertReads("Order[qty=3, line=null", "0", fields.formatted("'default': 'null',"));

        Files.writeString(lock(), released + Page.code(error).getLast() + "\r\n");
        assertReads("Order[qty=3, line=Line[qty=0", "0", fields.formatted(""));
        assertFalse(lockText().contains("# confirm"), lockText());
    }

    /** Returns the error of an edit, which must name the schema file and have no Java in it. */
    private String error(String released, String edited) throws IOException {
        assertEquals("", compile(clean("-proc:only"), "0", released));
        String error =
                compile(clean("-proc:only"), "0", edited).lines().findFirst().orElseThrow();
        assertTrue(error.contains("] In the schema file of Order: "), error);
        assertFalse(error.matches(".*(@Kafka| = |Optional|from int to).*"), error);
        return error.replace('"', '\'');
    }

    private void assertReads(String start, String versions, String fields) throws IOException {
        Workspace workspace = clean();
        String log = compile(workspace, versions, fields);
        assertFalse(log.matches("(?s).*(error|warning|\\[Lock(?!VersionNew)).*"), log);
        String value = read(codec(workspace), "0000 00000003 00").toString();
        assertTrue(value.startsWith(start), value);
    }

    private String compile(Workspace workspace, String versions, String fields) throws IOException {
        Path schemas = Files.createDirectories(folder.resolve("schemas"));
        Files.writeString(
                schemas.resolve("Order.json"),
                "{'type': 'data', 'name': 'Order', 'validVersions': '%s', 'flexibleVersions': '0+', 'fields': [%s]}"
                        .formatted(versions, fields)
                        .replace('\'', '"'));
        return workspace
                .withOption("-Awirecord.schemas=" + schemas)
                .compile(JavaFileObjects.forSourceString(
                        "shop.package-info", "@dev.wirecord.annotation.KafkaSchemas package shop;"));
    }
}
