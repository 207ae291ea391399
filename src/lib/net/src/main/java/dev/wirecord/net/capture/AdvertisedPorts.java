package dev.wirecord.net.capture;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddress;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.error.KafkaCodecException;

/** Learns broker ports from responses, because a port that refuses all connections never shows a Kafka request. */
final class AdvertisedPorts {

    private static final int MAX_PORT = 65_535;

    private final BrokerAddresses addresses;
    private final EventQueue events;

    AdvertisedPorts(CodecRegistry registry, EventQueue events) {
        this.addresses = new BrokerAddresses(registry, this::add);
        this.events = events;
    }

    void learn(Exchange exchange) {
        int apiKey = exchange.id().apiKey();
        if (apiKey == ApiKeys.METADATA || apiKey == ApiKeys.FIND_COORDINATOR || apiKey == ApiKeys.DESCRIBE_CLUSTER) {
            try {
                exchange.answer().ifPresent(response -> addresses.replace(exchange, response));
            } catch (KafkaCodecException e) {
                // The ports before the fault have been added, and the caller still gets the exchange.
            }
        }
    }

    private BrokerAddress add(BrokerAddress broker) {
        if (broker.port() > 0 && broker.port() <= MAX_PORT) {
            events.addBrokerPort(broker.port());
        }
        return broker;
    }
}
