package dev.wirecord.explorer.inspect;

import dev.wirecord.conversation.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a connection. The client's address is not enough, because a host can use one source port for several brokers.
 *
 * @param client the client's address
 * @param broker the broker's address; empty if unknown
 */
public record ConnectionKey(String client, String broker) {

    static ConnectionKey of(Exchange exchange) {
        return new ConnectionKey(exchange.client(), exchange.broker().orElse(""));
    }

    // The generated methods are slow to link, and stay slow without the C2 compiler, which the launcher turns off.

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConnectionKey key && client.equals(key.client) && broker.equals(key.broker);
    }

    @Override
    public int hashCode() {
        return 31 * client.hashCode() + broker.hashCode();
    }
}
