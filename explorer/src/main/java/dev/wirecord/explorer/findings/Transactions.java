package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.findings.Results.Resource;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Tracks transactional producers, so that a finding can name the one that caused it. */
final class Transactions {

    private static final int MAX_IDS = 2_000;
    private static final int MAX_BATCHES = 5_000;

    private record Batch(String topic, int partition, long baseOffset) {}

    /** The client that last initialized each transactional id. */
    private final LruMap<String, ClientName> owners = new LruMap<>(MAX_IDS);

    /** The transactional id of the latest transactional batches. */
    private final LruMap<Batch, String> writers = new LruMap<>(MAX_BATCHES);

    private final UnaryOperator<String> topicNames;

    Transactions(UnaryOperator<String> topicNames) {
        this.topicNames = topicNames;
    }

    void add(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        if (details.apiKey() == ApiKeys.INIT_PRODUCER_ID
                && !details.isFailure()
                && !exchange.transactionalId().isEmpty()) {
            owners.put(exchange.transactionalId(), ClientName.of(details));
        } else if (details.apiKey() == ApiKeys.PRODUCE
                && !exchange.transactionalId().isEmpty()) {
            for (FieldValues topic : Fields.structs(exchange.response(), "Responses")) {
                String name = topicNames.apply(Results.topicOf(topic, "Name"));
                for (FieldValues partition : Fields.structs(topic, "PartitionResponses")) {
                    Batch batch =
                            new Batch(name, Fields.partition(partition), Fields.number(partition, "BaseOffset", -1));
                    writers.put(batch, exchange.transactionalId());
                }
            }
        }
    }

    /** Returns the transactional id of the batch that starts at an offset; an empty string if it is unknown. */
    String writerOf(Resource partition, long offset) {
        Batch batch = new Batch(topicNames.apply(partition.topic()), partition.partition(), offset);
        return Objects.requireNonNullElse(writers.get(batch), "");
    }

    /** Returns a sentence, after a space, that names another client with the id of a fenced producer; an empty string if there is none. */
    String describeFencing(KafkaError error, Tally fenced) {
        if (error == KafkaError.PRODUCER_FENCED || error == KafkaError.INVALID_PRODUCER_EPOCH) {
            for (String id : fenced.transactionalIds()) {
                ClientName owner = owners.get(id);
                if (owner != null && !fenced.clients().contains(owner)) {
                    return " " + owner.text() + " initialized the same transactional id, " + NameText.of(id) + ".";
                }
            }
        }
        return "";
    }
}
