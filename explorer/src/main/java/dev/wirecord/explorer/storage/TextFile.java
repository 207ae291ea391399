package dev.wirecord.explorer.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.explorer.json.JsonSign;
import dev.wirecord.json.internal.FileText;
import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.JsonTexts;
import dev.wirecord.json.internal.VisibleText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/** The files that brokers write as text, by their names. */
enum TextFile {
    LEADER_EPOCHS("leader-epoch-checkpoint", "has the start offset of each leader epoch.", "epoch offset"),
    RECOVERY_POINTS(
            "recovery-point-offset-checkpoint",
            "has the recovery point of each partition: the log is flushed up to it. After a crash, log"
                    + " recovery starts there.",
            "topic partition offset"),
    HIGH_WATERMARKS(
            "replication-offset-checkpoint",
            "has the high watermark of each partition: consumers may read up to there.",
            "topic partition offset"),
    LOG_STARTS(
            "log-start-offset-checkpoint",
            "has the log start offset of each partition whose first records were deleted. The others"
                    + " start with their first segment.",
            "topic partition offset"),
    CLEANED(
            "cleaner-offset-checkpoint",
            "has the offset up to which the log cleaner has compacted each partition.",
            "topic partition offset"),
    META("meta.properties", "has the node id and cluster id of the log directory."),
    PARTITION(
            "partition.metadata",
            "has the topic id, which distinguishes the topic from a deleted one of the same name."),
    QUORUM_STATE("quorum-state", "has the node's KRaft election state: the leader and its own vote."),
    CLEAN_SHUTDOWN(".kafka_cleanshutdown", "marks a clean shutdown, so the broker skips log recovery."),
    LOCK(".lock", "locks the log directory against a second broker.");

    private final String name;
    private final String sentence;
    private final String columns;

    TextFile(String name, String sentence) {
        this(name, sentence, "");
    }

    /** @param columns what the columns of its rows are, with blanks between them */
    TextFile(String name, String sentence, String columns) {
        this.name = name;
        this.sentence = sentence;
        this.columns = columns;
    }

    /** The file of that name; empty when there is none. */
    static Optional<TextFile> of(String name) {
        return Arrays.stream(values()).filter(file -> file.name.equals(name)).findFirst();
    }

    /** What the file is for, with its name before it. */
    String sentence() {
        return sentence;
    }

    /** Shows what the file says. */
    void list(Path file, Report report) throws IOException {
        String text = FileText.lenient(Files.readAllBytes(file));
        if (columns.isEmpty()) {
            members(text, report);
        } else {
            rows(text.lines().toList(), report);
        }
    }

    /** Version and number of rows, on a line each, come before the rows. */
    private void rows(List<String> lines, Report report) {
        if (lines.isEmpty()) {
            // As brokers create it, before they have anything to write.
            report.say("It has no entries.");
            return;
        }
        if (lines.size() < 2 || !lines.get(0).equals("0")) {
            report.fault("It must start with a line for its version, 0, and a line for the number of rows.");
            return;
        }
        List<String> rows = lines.subList(2, lines.size());
        rows.forEach(row -> row(row, report));
        if (rows.isEmpty()) {
            report.say("It has no entries.");
        }
        if (!lines.get(1).equals(String.valueOf(rows.size()))) {
            report.fault("It declares " + lines.get(1) + " rows, but has " + rows.size() + ".");
        }
    }

    private void row(String row, Report report) {
        String[] names = columns.split(" ", -1);
        String[] values = row.split(" ", -1);
        if (values.length != names.length) {
            report.fault("A row must have " + String.join(", ", names) + ": " + row);
            return;
        }
        List<String> named = new ArrayList<>();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < values.length; i++) {
            named.add(names[i] + " " + VisibleText.of(values[i]));
            json.set(names[i], JsonNodeFactory.instance.textNode(values[i]));
        }
        report.add(() -> String.join(", ", named), members -> members.setAll(json));
    }

    /** Names with values, as properties or JSON. */
    private void members(String text, Report report) throws IOException {
        if (text.isBlank()) {
            return;
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        if (JsonSign.isIn(text)) {
            try {
                JsonNode parsed = JsonTexts.parse(text);
                parsed.fieldNames().forEachRemaining(name -> json.set(name, parsed.get(name)));
            } catch (JsonTextException e) {
                report.fault("It is not valid JSON: " + e.getMessage());
            }
        } else {
            Properties properties = new Properties();
            try {
                properties.load(new StringReader(text));
            } catch (IllegalArgumentException e) {
                report.fault("It has a \\u that is not followed by four hex digits.");
            }
            new TreeMap<>(properties).forEach((name, value) -> json.put(name.toString(), value.toString()));
        }
        report.add(() -> lines(json), members -> members.setAll(json));
    }

    private static String lines(ObjectNode json) {
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : json.properties()) {
            JsonNode value = member.getValue();
            lines.add(VisibleText.of(member.getKey() + ": " + (value.isTextual() ? value.textValue() : value)));
        }
        return String.join("\n", lines);
    }
}
