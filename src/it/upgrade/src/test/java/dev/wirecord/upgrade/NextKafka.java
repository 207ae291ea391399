package dev.wirecord.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.support.Repository;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Builds the catalog of an invented Kafka release, from the current schemas with a few edits. */
final class NextKafka {

    static final String RELEASE = "99.0";
    static final int NEW_API = 120;

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    private final Path messages;

    private NextKafka(Path messages) {
        this.messages = messages;
    }

    /** Compiles the catalog as an upgrade does, and returns the directory of its classes. */
    static Path compileCatalog(Path directory) throws IOException {
        Path baseline = Repository.path("catalog/target/schemas");
        Path schemas = directory.resolve("schemas");
        copy(baseline, schemas);
        new NextKafka(schemas.resolve("clients/common/message")).editSchemas();

        Path classes = Files.createDirectories(directory.resolve("classes"));
        String classPath =
                classPathWith(List.of()).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of(
                "-d",
                classes.toString(),
                "-classpath",
                classPath,
                "-processorpath",
                classPath,
                "-Awirecord.schemas=" + schemas,
                "-Awirecord.provider=" + KafkaCodecs.class.getName()));
        try (Stream<Path> sources = Files.walk(Repository.path("catalog/src/main/java"))) {
            sources.filter(source -> source.endsWith("package-info.java"))
                    .forEach(source -> arguments.add(source.toString()));
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));
        assertEquals(0, status, () -> output.toString(UTF_8));
        return classes;
    }

    /** Returns these entries followed by the class path of the tests without its catalog. */
    static List<Path> classPathWith(List<Path> first) throws IOException {
        List<Path> entries = new ArrayList<>(first);
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (!entry.isEmpty() && Files.exists(path) && !Files.isSameFile(path, Catalog.location())) {
                entries.add(path);
            }
        }
        return entries;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    private void editSchemas() throws IOException {
        addVersion("Produce", 14, "TraceParent");
        addVersion("Fetch", 19, "SessionToken");
        addVersion("Metadata", 14, "Zone");
        addVersion("ListGroups", 30, "Cursor");
        addVersion("ApiVersions", 6, "Edition");
        edit("InitProducerIdRequest", request -> request.put("latestVersionUnstable", false));
        edit("IncrementalAlterConfigsRequest", request -> rename(request.get("fields"), "Value", "ConfigValue"));
        addMessage("Request", """
                "listeners": ["broker"], "fields": [
                  {"name": "PluginType", "type": "int8", "versions": "0+"},
                  {"name": "Configs", "type": "[]PluginConfig", "versions": "0+", "fields": [
                    {"name": "Name", "type": "string", "versions": "0+"},
                    {"name": "Value", "type": "string", "versions": "0+"}]}]
                """);
        addMessage("Response", """
                "fields": [
                  {"name": "ErrorCode", "type": "int16", "versions": "0+"},
                  {"name": "Host", "type": "string", "versions": "0+"},
                  {"name": "Port", "type": "int32", "versions": "0+"},
                  {"name": "State", "type": "bytes", "versions": "0+"},
                  {"name": "Changes", "type": "records", "versions": "0+"}]
                """);
    }

    /** Adds a version with a new string field to both the request and the response. */
    private void addVersion(String api, int version, String field) throws IOException {
        for (String message : List.of(api + "Request", api + "Response")) {
            edit(message, schema -> {
                schema.put("validVersions", schema.get("validVersions").asText().replaceFirst("-\\d+", "-" + version));
                schema.withArrayProperty("fields")
                        .addObject()
                        .put("name", field)
                        .put("type", "string")
                        .put("versions", version + "+");
            });
        }
    }

    private static void rename(JsonNode fields, String from, String to) {
        for (JsonNode field : fields) {
            if (field.get("name").asText().equals(from)) {
                ((ObjectNode) field).put("name", to);
            }
            rename(field.path("fields"), from, to);
        }
    }

    private void edit(String message, Consumer<ObjectNode> change) throws IOException {
        File file = messages.resolve(message + ".json").toFile();
        ObjectNode schema = (ObjectNode) JSON.readTree(file);
        change.accept(schema);
        JSON.writeValue(file, schema);
    }

    private void addMessage(String type, String members) throws IOException {
        String name = "AlterPlugin" + type;
        Files.writeString(
                messages.resolve(name + ".json"), """
                {"apiKey": %d, "type": "%s", "name": "%s", "validVersions": "0", "flexibleVersions": "0+", %s}
                """.formatted(NEW_API, type.toLowerCase(Locale.ROOT), name, members));
    }
}
