package org.example.ide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** An LSP client for the Eclipse JDT language server, with automatic builds as in VS Code. */
final class LanguageServer implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_SECONDS = 240;
    private static final int SEVERITY_ERROR = 1;

    /** LSP's FileChangeType, whose values start at 1. */
    enum Change {
        CREATED,
        CHANGED,
        DELETED
    }

    private final Process process;
    private final CompletableFuture<JsonNode> ready = new CompletableFuture<>();
    private final Map<Integer, CompletableFuture<JsonNode>> responses = new ConcurrentHashMap<>();
    private final Map<String, JsonNode> diagnostics = new ConcurrentSkipListMap<>();

    /**
     * Starts the server.
     *
     * @param home the server's installation, with the directory {@code plugins}
     * @param state an empty directory for its workspace, cache and log
     */
    LanguageServer(Path home, Path javaHome, Path state) throws IOException {
        // The server downloads the list of Gradle's versions unless it has a recent one.
        Path gradle = Files.createDirectories(state.resolve("cache/tooling/gradle"));
        Files.writeString(gradle.resolve("versions.json"), "[]");
        ProcessBuilder builder = new ProcessBuilder(
                        javaHome.resolve("bin/java").toString(),
                        "-Xmx1g",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--add-modules=ALL-SYSTEM",
                        "--add-opens=java.base/java.util=ALL-UNNAMED",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "-Declipse.application=org.eclipse.jdt.ls.core.id1",
                        "-Declipse.product=org.eclipse.jdt.ls.core.product",
                        "-Dosgi.bundles.defaultStartLevel=4",
                        "-Dosgi.sharedConfiguration.area=" + home.resolve(configDirectory()),
                        "-Dosgi.sharedConfiguration.area.readOnly=true",
                        "-Dosgi.configuration.cascaded=true",
                        "-jar",
                        launcher(home).toString(),
                        "-configuration",
                        state.resolve("config").toString(),
                        "-data",
                        state.resolve("data").toString())
                .redirectError(state.resolve("server.log").toFile());
        builder.environment().put("XDG_CACHE_HOME", state.resolve("cache").toString());
        process = builder.start();
        Thread reader = new Thread(this::readMessages);
        reader.setDaemon(true);
        reader.start();
    }

    private static String configDirectory() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        return system.startsWith("mac") ? "config_mac" : system.startsWith("win") ? "config_win" : "config_linux";
    }

    private static Path launcher(Path home) throws IOException {
        try (Stream<Path> plugins = Files.list(home.resolve("plugins"))) {
            return plugins.filter(jar -> jar.getFileName().toString().startsWith("org.eclipse.equinox.launcher_"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Imports a Maven project, and waits until the server is ready. */
    void open(Path project, Path mavenSettings) throws Exception {
        Map<String, Object> settings = Map.of(
                "java.import.gradle.enabled", false,
                "java.telemetry.enabled", false,
                "java.maven.downloadSources", false,
                "java.eclipse.downloadSources", false,
                "java.configuration.maven.userSettings", mavenSettings.toString(),
                "java.configuration.updateBuildConfiguration", "automatic");
        request(
                "initialize",
                Map.of(
                        "rootUri", project.toUri().toString(),
                        "capabilities", Map.of(),
                        "initializationOptions", Map.of("settings", settings)));
        send(Map.of("jsonrpc", "2.0", "method", "initialized", "params", Map.of()));
        ready.get(TIMEOUT_SECONDS, SECONDS);
    }

    /** Reports a change on disk, as the editor's file watcher does. */
    void notifyOf(Path file, Change change) throws IOException {
        Map<String, Object> event = Map.of("uri", file.toUri().toString(), "type", change.ordinal() + 1);
        send(Map.of(
                "jsonrpc", "2.0",
                "method", "workspace/didChangeWatchedFiles",
                "params", Map.of("changes", List.of(event))));
    }

    /** Waits for an incremental build of the changes that the server has seen. */
    void build() throws Exception {
        request("java/buildWorkspace", false);
    }

    /** Returns the errors that the editor shows, each after the name of its file. */
    List<String> errors() {
        List<String> errors = new ArrayList<>();
        diagnostics.forEach((uri, list) -> list.forEach(diagnostic -> {
            if (diagnostic.path("severity").asInt() == SEVERITY_ERROR) {
                errors.add(Path.of(URI.create(uri)).getFileName() + ": "
                        + diagnostic.path("message").asText());
            }
        }));
        return errors;
    }

    private void request(String method, Object parameters) throws Exception {
        int id = responses.size();
        CompletableFuture<JsonNode> response = new CompletableFuture<>();
        responses.put(id, response);
        send(Map.of("jsonrpc", "2.0", "id", id, "method", method, "params", parameters));
        JsonNode message = response.get(TIMEOUT_SECONDS, SECONDS);
        if (message.has("error")) {
            throw new IOException(method + " failed: " + message);
        }
    }

    private void send(Map<String, Object> message) throws IOException {
        byte[] body = JSON.writeValueAsBytes(message);
        OutputStream out = process.getOutputStream();
        out.write(("Content-Length: " + body.length + "\r\n\r\n").getBytes(UTF_8));
        out.write(body);
        out.flush();
    }

    private void readMessages() {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(process.getInputStream()))) {
            while (true) {
                StringBuilder header = new StringBuilder();
                while (header.indexOf("\r\n\r\n") < 0) {
                    header.append((char) in.readByte());
                }
                int length = Integer.parseInt(header.toString().replaceAll("(?s).*Content-Length: (\\d+).*", "$1"));
                handle(JSON.readTree(in.readNBytes(length)));
            }
        } catch (IOException | RuntimeException e) {
            ready.completeExceptionally(e);
            responses.values().forEach(response -> response.completeExceptionally(e));
        }
    }

    private void handle(JsonNode message) {
        JsonNode parameters = message.path("params");
        switch (message.path("method").asText()) {
            case "" -> responses.get(message.path("id").asInt()).complete(message);
            case "textDocument/publishDiagnostics" ->
                diagnostics.put(parameters.path("uri").asText(), parameters.path("diagnostics"));
            case "language/status" -> {
                if (parameters.path("type").asText().equals("ServiceReady")) {
                    ready.complete(message);
                }
            }
            default -> {}
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
