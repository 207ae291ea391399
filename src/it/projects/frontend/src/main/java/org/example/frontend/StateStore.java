package org.example.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.CompletionStage;

/** A durable map, for topics, committed offsets, the cluster id and the next producer id. It is a log of its changes. */
final class StateStore {
    private final NavigableMap<String, String> values = new TreeMap<>();
    private final Committer committer;
    private final Log log;

    StateStore(Path path, Committer committer) throws IOException {
        this.committer = committer;
        // An empty state would hide all topics, and reuse producer ids.
        try (var logs = Files.newDirectoryStream(path.toAbsolutePath().getParent(), "*.log")) {
            if (logs.iterator().hasNext()) {
                Log.requireExists(path);
            }
        }
        log = new Log(
                path,
                /* isIndexed= */ false,
                batch -> batch.forEach(record -> values.put(text(record.key()), text(record.value()))));
    }

    private static String text(ByteBuffer bytes) {
        return UTF_8.decode(bytes).toString();
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    Map<String, String> withPrefix(String prefix) {
        return values.subMap(prefix, prefix + Character.MAX_VALUE);
    }

    void put(String key, String value) {
        // An idle consumer commits the same offsets every few seconds.
        if (!value.equals(values.put(key, value))) {
            var change = new RecordBatchBuilder().append(0, UTF_8.encode(key), UTF_8.encode(value));
            change.build().forEach(log::append);
        }
    }

    /** Returns a stage that completes with a response once all changes so far are durable. */
    <R> CompletionStage<R> afterCommit(R response) {
        boolean isDirty = log.highWatermark() < log.end().offset();
        return committer.commit(isDirty ? List.of(log) : List.of()).thenApply(done -> response);
    }
}
