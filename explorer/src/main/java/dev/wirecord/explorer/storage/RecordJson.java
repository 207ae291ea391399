package dev.wirecord.explorer.storage;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.logical.TypeHeaders;
import dev.wirecord.record.ControlType;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records as JSON. A key or value is a text or a message; one that is neither is in a member with Base64 behind its name. */
final class RecordJson {

    private final Explainer explainer;
    private final String topic;
    private final MessageJson messages;
    private final ReadableJson readable;

    /** @param topic the topic of the records; empty when nobody knows */
    RecordJson(Explainer explainer, String topic, MessageJson messages, ReadableJson readable) {
        this.explainer = explainer;
        this.topic = topic;
        this.messages = messages;
        this.readable = readable;
    }

    void add(Record record, ObjectNode json) {
        RecordBatch batch = record.batch();
        json.put("offset", record.offset());
        json.put("timestamp", record.timestamp() < 0 ? null : record.timestamp());
        put(json, "key", explainer.key(record, topic), record.key());
        Optional<MessageTree> value = explainer.value(record, topic);
        put(json, "value", value, record.value());
        value.ifPresent(tree -> addTypeHeaderMembers(json, record, tree));
        ArrayNode headers = json.putArray("headers");
        record.headers().forEach(header -> {
            ObjectNode one = headers.addObject().put("key", header.key());
            put(one, "value", Optional.empty(), header.value());
        });
        json.put("position", batch.position())
                .put("magic", batch.magic())
                .put("compression", batch.compression().kafkaName())
                .put("leaderEpoch", batch.partitionLeaderEpoch())
                .put("producerId", batch.producerId())
                .put("producerEpoch", batch.producerEpoch())
                .put("sequence", record.sequence())
                .put("transactional", batch.isTransactional())
                .put("control", batch.isControl() ? controlType(record).name() : null);
    }

    private static void addTypeHeaderMembers(ObjectNode json, Record record, MessageTree value) {
        // A header decodes a value without any option, so the bytes are included for a script that expects them.
        if (value.isSound()
                && record.headers().stream().anyMatch(header -> header.key().equals(TypeHeaders.KEY))) {
            json.put("valueBase64", ContentText.copy(record.value()));
        }
        if (!value.root().note().isEmpty()) {
            json.put("typeMismatch", value.root().note());
        }
    }

    /** What a control record is about. */
    static ControlType controlType(Record record) {
        try {
            return record.control().type();
        } catch (CorruptBatchException e) {
            return ControlType.UNKNOWN;
        }
    }

    private void put(ObjectNode json, String name, Optional<MessageTree> message, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            json.putNull(name);
        } else if (message.isPresent() && message.get().isSound()) {
            json.set(name, readable.addTo(messages.of(message.get().root()), message.get()));
        } else {
            ContentText.text(bytes)
                    .ifPresentOrElse(
                            text -> json.put(name, text), () -> json.put(name + "Base64", ContentText.copy(bytes)));
            message.ifPresent(tree -> json.put(name + "Error", tree.failure().reason()));
        }
    }
}
