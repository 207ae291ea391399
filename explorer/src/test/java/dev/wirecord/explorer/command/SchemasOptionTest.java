package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.net.KafkaServer;
import dev.wirecord.record.RecordBatchBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SchemasOptionTest {

    private static final String SCHEMAS = "--schemas=" + Market.SCHEMAS;

    @TempDir
    private Path directory;

    private void copy(String message, String from, String to) throws IOException {
        String text = Files.readString(Path.of(Market.SCHEMAS, message + ".json"));
        assertContains(text, from);
        Files.writeString(directory.resolve(message + ".json"), text.replace(from, to));
    }

    private String error(String... arguments) {
        return Run.of(Stream.concat(Stream.of("apis", "--schemas=" + directory), Stream.of(arguments))
                        .toArray(String[]::new))
                .expect(2)
                .err();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "schema Everything",
                "smallest Everything",
                "smallest Quote --response",
                "encode Everything --template",
                "versions Sale",
                "apis",
                "find holidays"
            })
    void schemaFilesGiveTheOutputOfClasses(String arguments) {
        assertEquals(
                Run.withOption("--class-path=" + Market.CLASSES, arguments).expect(0),
                Run.withOption(SCHEMAS, arguments));
    }

    @Test
    void headerVersionsAreCheckedAndOtherwiseIgnored() throws IOException {
        copy("QuoteRequest", "9000", "9000, \"headerVersions\": {\"0+\": \"3\"}");
        assertEquals(
                Run.withOption(SCHEMAS, "schema Quote").expect(0),
                Run.of("schema", "Quote", "--schemas=" + directory, SCHEMAS));

        copy("QuoteRequest", "9000", "9000, \"headerVersions\": {\"0+\": \"4\"}");
        assertContains(error(), "gives version 0 request header 4, but Wirecord writes header 2");
    }

    @Test
    void directoriesAndClassesCanBeCombined() throws IOException {
        copy("Sale", "\"Sale\"", "\"Heartbeat\"");

        assertContains(
                Run.of(SCHEMAS, "generate-completion", "--schemas", directory.toString())
                        .expect(0)
                        .out(),
                "\"Everything\"",
                "--schemas");
        assertContains(
                Run.of("--schemas=" + directory, "schema", "schemas.Heartbeat", SCHEMAS, "-cp", Market.CLASSES)
                        .expect(0)
                        .out(),
                "A sale at the till");
        Run.of("schema", "Sale").expect(2);
    }

    @Test
    void sitesHaveThePagesOfClasses(@TempDir Path compiled) throws IOException {
        Run.of("site", "--custom-only", "-o", directory.toString(), SCHEMAS).expect(0);
        Run.of("site", "--custom-only", "-o", compiled.toString(), "--class-path=" + Market.CLASSES)
                .expect(0);

        for (String page : new String[] {"index.html", "Sale.html", "Sale-versions.html", "Quote.html"}) {
            assertEquals(Files.readString(compiled.resolve(page)), Files.readString(directory.resolve(page)), page);
        }
    }

    @Test
    void serveHasTheirPages() throws Exception {
        try (RunningCommand serve = RunningCommand.start(SCHEMAS, "serve", "--port", "0");
                InputStream page = URI.create(serve.await("(http://[^/\\s]+/)") + "Sale.html")
                        .toURL()
                        .openStream()) {
            assertContains(new String(page.readAllBytes(), StandardCharsets.UTF_8), "A sale at the till", "= 19.99");
        }
    }

    @Test
    void sendAndProxyDecodeRecords() throws Exception {
        ByteBuffer batch = new RecordBatchBuilder()
                .append(0, Market.stored("SALE_AT_TABLE"), Market.stored("SALE"))
                .build()
                .buffer();
        byte[] records = new byte[batch.remaining()];
        batch.get(records);
        String produce = "{\"acks\":1,\"topicData\":[{\"name\":\"t\",\"partitionData\":[{\"records\":\""
                + Base64.getEncoder().encodeToString(records) + "\"}]}]}";
        String fetch = "{\"topics\":[{\"topic\":\"t\",\"partitions\":[{\"partitionMaxBytes\":1000}]}]}";
        try (RunningCommand mock = RunningCommand.start(SCHEMAS, "mock", "--port", "0", "--topic", "t");
                RunningCommand proxy = RunningCommand.start(
                        "proxy",
                        mock.await("start at (\\S+)\\. "),
                        SCHEMAS,
                        "--port=0",
                        "--key=t=Sale",
                        "--value=t=Sale")) {
            String address = proxy.await("start at (\\S+) reach");
            Run.of("send", address, "Produce", "-v", "12", produce).expect(0);

            assertContains(proxy.await("(Sale \\{.*\\})\n"), "total: 0.50", "table: 7", "total: 19.99");
            assertContains(
                    Run.of("send", address, "Fetch", "-v", "12", fetch, SCHEMAS, "--value=t=Sale")
                            .expect(0)
                            .out(),
                    "total: 19.99",
                    "items: {\"cake\": 1, \"tea\": 10}");
        }
    }

    @Test
    void sendAndProxyShowACustomApi() throws Exception {
        String request =
                Run.withOption(SCHEMAS, "encode Quote --template").expect(0).out();
        try (KafkaServer server =
                KafkaServer.builder().registry(Market.REGISTRY).start()) {
            Market.serveQuotes(server);
            try (RunningCommand proxy =
                    RunningCommand.start("proxy", server.address(), SCHEMAS, "--port=0", "--trees")) {
                assertContains(
                        Run.of("send", proxy.await("start at (\\S+) reach"), "Quote", request, SCHEMAS)
                                .expect(0)
                                .out(),
                        "price: 19.99");
                assertEquals("1970-01-01T00:00:00Z", proxy.await(" at: ([^,]+),"));
            }
        }
    }

    @Test
    void aMalformedFileIsReportedWithItsLine() throws IOException {
        Files.writeString(directory.resolve("Bad.json"), "{\n  \"name\": \"Bad\",\n  \"type\": data\n}\n");

        assertContains(error(), "--schemas: ", "Bad.json", "line 3");
        Run.of("--schemas=" + directory, "decode", "--help").expect(0);
    }

    @Test
    void missingAndEmptyDirectoriesAreReported() {
        assertContains(error(), "no schema files");
        assertContains(
                Run.withOption("--schemas=missing", "apis").expect(2).err(), "missing: no such file or directory");
        assertContains(Run.withOption(SCHEMAS + "/Sale.json", "apis").expect(2).err(), "Sale.json: not a directory");
    }

    @Test
    void conflictsAreReported() throws IOException {
        copy("Sale", "\"Total\"", "\"Sum\"");
        assertContains(error("-cp", Market.CLASSES), "Sale in " + directory + " differs from Sale in the class path");
        assertContains(error(SCHEMAS), "differs from Sale in " + directory);

        Files.delete(directory.resolve("Sale.json"));
        copy("QuoteRequest", "\"QuoteRequest\"", "\"OfferRequest\"");
        assertContains(
                error("-cp", Market.CLASSES),
                "OfferRequest in " + directory + " has API key 9000, which QuoteRequest already uses");
    }
}
