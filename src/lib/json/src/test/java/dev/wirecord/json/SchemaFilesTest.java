package dev.wirecord.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.support.Allocation;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaFilesTest {

    private static final String OTHER_ENCODING =
            "expected text in UTF-8, or in UTF-16 with a byte order mark. Save the file as UTF-8.";

    private static final String HEAD =
            "{'name': 'M', 'type': 'data', 'validVersions': '0-1', 'flexibleVersions': '1+',\n";

    /**
     * A "quoted" summary with gr&uuml;n.
     *
     * <p>A second paragraph with a // and a backslash: C:\new.
     *
     * @param path a "path" such as C:\new
     */
    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Escapes(
            @KafkaField(defaultValue = " C:\\new \"\u00e4\"\n\t")
            String path,

            ByteBuffer slice,
            Spot from,
            List<Spot> via) {}

    record Spot(@KafkaField(defaultValue = "NaN") double x) {}

    @TempDir
    Path directory;

    @Test
    void readsBackThePrintedSchemaOfEveryTestRecord() throws IOException {
        CodecRegistry registry = CodecRegistry.load();
        List<CodecEntry> entries = ServiceLoader.load(CodecProvider.class).stream()
                .flatMap(provider -> provider.get().entries().stream())
                .toList();

        assertTrue(entries.size() > 5);
        for (CodecEntry entry : entries) {
            MessageSchema schema = registry.codec(entry.name()).schema();
            Path file = Files.writeString(directory.resolve("M.json"), SchemaPrinter.print(schema));

            assertEquals(schema, SchemaFiles.read(file));
        }
    }

    @Test
    void readsAReleasedExport() throws IOException {
        Path export = Repository.path("src/it/api/released/types/schemas");

        List<MessageSchema> schemas = SchemaFiles.readDirectory(export);

        assertEquals(
                List.of("ChargeRequest", "ChargeResponse", "Invoice", "InvoiceKey"),
                schemas.stream().map(MessageSchema::name).toList());
        for (MessageSchema schema : schemas) {
            assertEquals(Files.readString(export.resolve(schema.name() + ".json")), SchemaPrinter.print(schema));
        }
        assertEquals(
                LogicalType.Kind.DECIMAL,
                LogicalType.of(schemas.get(2).body().field("Total").orElseThrow())
                        .kind());
    }

    @Test
    void aDirectoryHasTheSchemaOfEachFile() {
        Path exported = Repository.path("src/it/api/released/types/schemas");

        MessageSchema invoice = SchemaFiles.read(exported.resolve("Invoice.json"));
        List<MessageSchema> all = SchemaFiles.readDirectory(exported);

        assertTrue(all.contains(invoice));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsByteOrderMarksAndCrlf(String charset) throws IOException {
        MessageSchema schema = CodecRegistry.load().codec(Escapes.class).schema();
        String text = "\ufeff" + SchemaPrinter.print(schema).replace("\n", "\r\n");

        assertEquals(
                schema,
                SchemaFiles.read(Files.writeString(directory.resolve("M.json"), text, Charset.forName(charset))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'name': 'B' 'type': 'int8'}                                          | was expecting comma
            7                                                                     | a field must be an object, but was 7
            {'type': 'int8', 'versions': '0+'}                                    | missing required attribute "name"
            {'name': 'B', 'versions': '0+'}                                       | missing required attribute "type"
            {'name': 'B', 'type': 'int8'}                                         | missing required attribute "versions"
            {'name': {}, 'type': 'int8', 'versions': '0+'}                        | "name" must be a single value, but was an object
            {'name': 'B\\u001b', 'type': 'int8', 'versions': '0+'}                | must be a Java identifier, but was "B\\u001b"
            {'name': 'B', 'type': 'int8', 'version': '0+'}                        | unknown attribute "version" in a field
            {'name': 'B', 'type': 'String', 'versions': '0+'}                     | unknown type "String"
            {'name': 'B', 'type': '[][]int8', 'versions': '0+'}                   | unknown type "[][]int8"
            {'name': 'B', 'type': '[]records', 'versions': '0+'}                  | arrays of records are not supported
            {'name': 'B', 'type': 'S', 'versions': '0+', 'fields': 'x'}           | "fields" must be an array, but was "x"
            {'name': 'B', 'type': 'int8', 'versions': '0..1'}                     | "versions" must be a version range
            {'name': 'B', 'type': 'int8', 'versions': '0+', 'ignorable': 'yes'}   | "ignorable" must be true or false, but was "yes"
            {'name': 'B', 'type': 'int8', 'versions': '0+', 'default': 300}       | invalid default "300": an int8 is a number from -128 to 127
            {'name': 'B', 'type': 'uuid', 'versions': '0+', 'default': 'x'}       | invalid default "x"
            {'name': 'B', 'type': 'string', 'versions': '0+', 'default': 'null'}  | the default "null" requires "nullableVersions"
            {'name': 'B', 'type': 'int8', 'versions': '0+', 'nullableVersions': '0+'} | a field of type int8 cannot be nullable
            {'name': 'a', 'type': 'int8', 'versions': '0+'}                       | duplicate field a in M
            {'name': 'B', 'type': 'Inner', 'versions': '0+', 'fields': []}        | duplicate struct Inner
            {'name': 'B', 'type': 'int8', 'taggedVersions': '1+', 'tag': 0}       | duplicate tag 0 in M
            {'name': 'B', 'type': 'int8', 'taggedVersions': '1+', 'tag': 2}       | the tags of M below 100 must be contiguous from 0, but B has tag 2
            {'name': 'B', 'type': 'int8', 'taggedVersions': '1+', 'tag': -1}      | "tag" must be an integer from 0 to
            {'name': 'B', 'type': 'int8', 'taggedVersions': '1+'}                 | missing required attribute "tag"
            {'name': 'B', 'type': 'int8', 'versions': '1+', 'tag': 1}             | missing required attribute "taggedVersions"
            {'name': 'B', 'type': 'int8', 'taggedVersions': '0+', 'tag': 1}       | must be within the message's flexible versions (1+)
            """)
    void reportsAnInvalidField(String field, String reason) throws IOException {
        String first = "'fields': [{'name': 'A', 'type': 'Inner', 'taggedVersions': '1+', 'tag': 0, 'fields': []},\n";

        assertRejected(HEAD + first + field + "\n]}", 3, reason);
    }

    @ParameterizedTest
    @CsvSource({"response, 18", "metadata, 5", "coordinator-value, 0"})
    void acceptsTagGapsOnlyBelowTheCustomApiKeys(String type, int apiKey) throws IOException {
        String schema = """
                {'name': 'M', 'type': '%s', 'apiKey': %d, 'validVersions': '0', 'flexibleVersions': '0+',
                 'fields': [{'name': 'A', 'type': 'int8', 'taggedVersions': '0+', 'tag': 2}]}
                """;
        Path file = Files.writeString(
                directory.resolve("M.json"), schema.formatted(type, apiKey).replace('\'', '"'));

        assertEquals(2, SchemaFiles.read(file).fields().get(0).tag());
        assertRejected(schema.formatted(type, 1000), 2, "must be contiguous from 0, but A has tag 2");
    }

    @Test
    void acceptsTagGapsFrom100Upward() throws IOException {
        Path file = Files.writeString(directory.resolve("M.json"), (HEAD + """
                'fields': [{'name': 'A', 'type': 'int8', 'taggedVersions': '1+', 'tag': 0},
                           {'name': 'B', 'type': 'int8', 'taggedVersions': '1+', 'tag': 100}]}
                """).replace('\'', '"'));

        assertEquals(100, SchemaFiles.read(file).fields().get(1).tag());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                                         | the file is empty
            []                                                                         | a schema must be an object, but was an array
            {'name': 'M'                                                               | Unexpected end-of-input
            {} {}                                                                      | unexpected content after the schema
            {'name': 'M', 'type': 'record'}                                            | "type" must be one of request, response
            {'name': 'M', 'type': 'data'}                                              | missing required attribute "validVersions"
            {'name': 'M', 'type': 'data', 'validVersions': '0+'}                       | must be a closed range such as "0-3", but was "0+"
            {'name': 'M', 'type': 'data', 'validVersions': '3-1'}                      | must be a closed range such as "0-3", but was "3-1"
            {'name': 'M', 'type': 'data', 'validVersions': '0'}                        | missing required attribute "flexibleVersions"
            {'name': 'M', 'type': 'data', 'validVersions': 0, 'flexibleVersions': '0'} | must be "none" or an open range
            """)
    void reportsAnInvalidMessage(String text, String reason) throws IOException {
        assertRejected(text, 1, reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            request  | 900 | {'0': '1', '1+': '2'}
            request  | 900 | {'2+': 3, ' 0 ': ' 1 ', '1': 2}
            request  | 900 | {'0': '1', '1-2': '2', '3+': '4'}
            request  | 7   | {'0': '0', '1+': '2'}
            response | 900 | {'0': '0', '1+': '1'}
            response | 18  | {'0+': '0'}
            """)
    void supportedHeaderVersionsDoNotChangeTheSchema(String type, int apiKey, String headers) throws IOException {
        assertEquals(
                SchemaFiles.read(write("Without.json", withHeaders(type, apiKey, "null"))),
                SchemaFiles.read(write("With.json", withHeaders(type, apiKey, headers))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            request  | 900 | {'0': '1', '1+': '4'} | gives version 1 request header 4, but Wirecord writes header 2
            request  | 900 | {'0+': '3'}           | gives version 0 request header 3, but Wirecord writes header 1
            request  | 900 | {'0+': '1'}           | gives version 1 request header 1, but Wirecord writes header 2
            response | 900 | {'0': '0', '1+': '3'} | gives version 1 response header 3, but Wirecord writes header 1
            response | 18  | {'0': '0', '1+': '1'} | gives version 1 response header 1, but Wirecord writes header 0
            metadata | 900 | {'0+': '0'}           | applies only to a request or response, but the type is metadata
            request  | 900 | {'0..': '1'}          | must have version ranges such as "0-1" or "2+" as keys, but has "0.."
            request  | 900 | {'0+': 'v1'}          | must have header versions such as "1" as values, but has "v1"
            request  | 900 | '2'                   | must be an object, but was "2"
            """)
    void rejectsOtherHeaderVersions(String type, int apiKey, String headers, String reason) throws IOException {
        assertRejected(withHeaders(type, apiKey, headers), 2, "\"headerVersions\" " + reason);
    }

    private static String withHeaders(String type, int apiKey, String headers) {
        return """
                {'name': 'M', 'type': '%s', 'apiKey': %s, 'validVersions': '0-2', 'flexibleVersions': '1+',
                 'headerVersions': %s}
                """.formatted(type, apiKey, headers);
    }

    @Test
    void rejectsRecursiveAndDuplicateCommonStructs() throws IOException {
        assertRejected(common(struct("S0", "S1") + ",\n" + struct("S1", "S0")), 4, "struct S0 contains itself");
        assertRejected(common(struct("S0", "int8") + ",\n" + struct("S0", "int8")), 4, "duplicate struct S0");
    }

    @Test
    void limitsTheExpansionOfCommonStructs() throws IOException {
        // S(n) has 2^(61-n) - 2 fields, so S44 is the first over the limit.
        assertRejected(chain(60, 2), 47, "S44 has more than 100000 fields");
        assertRejected(chain(20_000, 1), 103, "structs are nested more than 100 levels deep");
        assertRejected("[".repeat(100_000), 1, "nesting depth");
    }

    @Test
    void readsAsManyFieldsAsTheLimitAllows() throws IOException {
        assertEquals(
                100_000,
                SchemaFiles.read(write("M.json", wide(100_000))).fields().size());
    }

    @Test
    void rejectsALargeFileBeforeItCreatesItsTree() throws IOException {
        assertRejectedEarly(wide(100_001), 100_003, "the schema file has more than 100000 fields");
        assertRejectedEarly(
                HEAD + "'listeners': [" + "0,".repeat(2_000_000) + "0]}",
                2,
                "the schema file has more than 2000000 JSON values");
    }

    private static String wide(int fields) {
        return IntStream.range(0, fields)
                .mapToObj(i -> "{'name': 'F" + i + "', 'type': 'int32', 'versions': '0+'}")
                .collect(Collectors.joining(",\n", HEAD + "'fields': [\n", "]}"));
    }

    private void assertRejectedEarly(String text, int line, String reason) throws IOException {
        assertRejected(text, line, reason);
        Path file = write("M.json", text);
        Allocation.assertBelow(10L * text.length(), () -> failure(() -> SchemaFiles.read(file)));
    }

    @Test
    void reportsTheLineOfAnInvalidByte() throws IOException {
        Path file = Files.writeString(directory.resolve("M.json"), "{\n  // gr\u00fcn\n}", ISO_8859_1);

        assertEquals(file + ", line 2, column 8: " + OTHER_ENCODING, failure(() -> SchemaFiles.read(file)));
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE, 2", "UTF-16BE, 1"})
    void rejectsUtf16WithoutAByteOrderMark(String charset, int column) throws IOException {
        Path file = Files.writeString(directory.resolve("M.json"), "{}", Charset.forName(charset));

        assertEquals(
                file + ", line 1, column " + column + ": " + OTHER_ENCODING, failure(() -> SchemaFiles.read(file)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileWithOnlyAByteOrderMarkIsEmpty(String charset) throws IOException {
        Path file = Files.writeString(directory.resolve("M.json"), "\ufeff", Charset.forName(charset));

        assertEquals(
                file + ", line 1, column 1: expected a schema, but the file is empty",
                failure(() -> SchemaFiles.read(file)));
    }

    @Test
    void rejectsTwoFilesWithOneMessageName() throws IOException {
        Path first = write("A.json", HEAD + "'fields': []}");
        Path second = write("B.json", "\n" + HEAD + "'fields': []}");

        assertEquals(
                second + ", line 2, column 10: message M is already defined in " + first,
                failure(() -> SchemaFiles.readDirectory(directory)));
    }

    @Test
    void reportsMissingFilesAndEmptyDirectories() throws IOException {
        Path hidden = write("._M.json", "not a schema");
        Files.createDirectory(directory.resolve("nested.json"));
        Path missing = directory.resolve("missing");

        assertEquals(
                directory + ": the directory has no schema files (*.json)",
                failure(() -> SchemaFiles.readDirectory(directory)));
        assertEquals(missing + ": no such file or directory", failure(() -> SchemaFiles.read(missing)));
        assertEquals(missing + ": no such file or directory", failure(() -> SchemaFiles.readDirectory(missing)));
        assertEquals(hidden + ": not a directory", failure(() -> SchemaFiles.readDirectory(hidden)));
    }

    private static String chain(int length, int uses) {
        return common(IntStream.range(0, length)
                .mapToObj(i -> {
                    String[] types = new String[uses];
                    Arrays.fill(types, i + 1 < length ? "S" + (i + 1) : "int8");
                    return struct("S" + i, types);
                })
                .collect(Collectors.joining(",\n")));
    }

    private static String common(String structs) {
        return HEAD + "'fields': [{'name': 'A', 'type': 'S0', 'versions': '0+'}], 'commonStructs': [\n" + structs
                + "]}";
    }

    private static String struct(String name, String... types) {
        return IntStream.range(0, types.length)
                .mapToObj(i -> "{'name': 'F" + i + "', 'type': '" + types[i] + "', 'versions': '0+'}")
                .collect(Collectors.joining(", ", "{'name': '" + name + "', 'versions': '0+', 'fields': [", "]}"));
    }

    private void assertRejected(String text, int line, String reason) throws IOException {
        Path file = write("M.json", text);

        WirecordJsonException error = assertThrows(WirecordJsonException.class, () -> SchemaFiles.read(file));

        String message = String.valueOf(error.getMessage());
        assertTrue(message.startsWith(file + ", line " + line + ", column ") && message.contains(reason), message);
        assertEquals(OptionalInt.of(line), error.line());
    }

    private static String failure(Executable read) {
        return String.valueOf(assertThrows(WirecordJsonException.class, read).getMessage());
    }

    private Path write(String name, String singleQuoted) throws IOException {
        return Files.writeString(directory.resolve(name), singleQuoted.replace('\'', '"'));
    }
}
