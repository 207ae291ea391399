package dev.wirecord.connect;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * A sink that hands its records to a source in the same worker. The source writes them to {@code <topic>-copy}, with
 * what the sink saw in headers.
 */
public final class Bridge {

    private static final BlockingQueue<SourceRecord> QUEUE = new LinkedBlockingQueue<>();

    private Bridge() {}

    public static final class Sink extends SinkConnector {
        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> configs) {}

        @Override
        public Class<? extends Task> taskClass() {
            return Put.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int maxTasks) {
            return List.of(Map.of());
        }

        @Override
        public void stop() {}

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }
    }

    public static final class Put extends SinkTask {
        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> configs) {}

        @Override
        public void put(Collection<SinkRecord> records) {
            for (SinkRecord record : records) {
                String topic = record.topic() + "-copy";
                // The worker must skip this record and keep the source running.
                QUEUE.add(new SourceRecord(Map.of(), Map.of(), topic, Schema.STRING_SCHEMA, "not a struct"));
                SourceRecord copy = new SourceRecord(
                        Map.of(),
                        Map.of(),
                        topic,
                        record.keySchema(),
                        record.key(),
                        record.valueSchema(),
                        record.value());
                copy.headers().addString("schema", String.valueOf(System.identityHashCode(record.valueSchema())));
                if (record.value() instanceof Struct struct) {
                    copy.headers()
                            .addString(
                                    "types",
                                    struct.schema().fields().stream()
                                            .map(field ->
                                                    struct.get(field).getClass().getSimpleName())
                                            .toList()
                                            .toString());
                }
                QUEUE.add(copy);
            }
        }

        @Override
        public void stop() {}
    }

    public static final class Source extends SourceConnector {
        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> configs) {}

        @Override
        public Class<? extends Task> taskClass() {
            return Poll.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int maxTasks) {
            return List.of(Map.of());
        }

        @Override
        public void stop() {}

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }
    }

    public static final class Poll extends SourceTask {
        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> configs) {}

        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            SourceRecord record = QUEUE.poll(100, TimeUnit.MILLISECONDS);
            return record == null ? List.of() : List.of(record);
        }

        @Override
        public void stop() {}
    }
}
