package dev.wirecord.explorer.conversation;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.explorer.inspect.ApiDecoders;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.ExchangeFilter;
import dev.wirecord.explorer.inspect.ExchangeInspector;
import dev.wirecord.explorer.inspect.ExchangeOutcome;
import dev.wirecord.explorer.storage.FrameRecords;
import dev.wirecord.explorer.storage.TopicMessages;
import dev.wirecord.kafka.MetadataResponse;
import java.time.Duration;

/** Inspects and filters exchanges. It learns topic ids from all of them, because filters usually hide Metadata. Thread-safe. */
public final class ExchangeSelector {

    private final ExchangeInspector inspector;
    private final FrameRecords records;
    private final ExchangeFilter filter;

    /** Creates a selector that also passes topic ids on to {@code topics}. */
    public ExchangeSelector(CodecRegistry registry, TopicMessages topics, ExchangeFilter filter) {
        this.inspector = new ExchangeInspector(registry);
        this.records = new FrameRecords(registry, topics);
        this.filter = filter;
    }

    /** Returns the details of the next exchange. */
    public ExchangeDetails inspect(Exchange exchange, ExchangeOutcome outcome, Duration waitTime) {
        records.learnTopicIds(exchange);
        return inspector.inspect(exchange, outcome, waitTime);
    }

    /** Learns the topic ids of a Metadata response before its exchange is inspected. */
    public void learn(MetadataResponse metadata) {
        records.link(metadata);
        inspector.learn(metadata);
    }

    /** Returns whether the filter selects an exchange. */
    public boolean matches(ExchangeDetails details) {
        return filter.matches(details, inspector);
    }

    /** Returns the name for a topic id in base64 if it is known, or else the argument. */
    public String resolveTopic(String topic) {
        return inspector.resolveTopic(topic);
    }

    /** Returns the filter. */
    public ExchangeFilter filter() {
        return filter;
    }

    /** Returns the decoders of the inspector. */
    public ApiDecoders decoders() {
        return inspector.decoders();
    }
}
