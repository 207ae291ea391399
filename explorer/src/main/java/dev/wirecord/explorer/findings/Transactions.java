package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;

/** Tracks transactional producers, so that a finding can name the one that caused it. */
final class Transactions {

    private static final int MAX_ENTRIES = 2_000;

    /** The client that last initialized each transactional id. */
    private final LruMap<String, ClientName> owners = new LruMap<>(MAX_ENTRIES);

    void add(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        if (details.apiKey() == ApiKeys.INIT_PRODUCER_ID
                && !details.isFailure()
                && !exchange.transactionalId().isEmpty()) {
            owners.put(exchange.transactionalId(), ClientName.of(details));
        }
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
