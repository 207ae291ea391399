package dev.wirecord.net.internal.relay;

/**
 * An upstream of a filter chain in which rules can respond in the broker's place, or change its responses. Those say nothing
 * about the client's session, so the transport collects the evidence behind the rules.
 *
 * @param <N> the chain's interface for an upstream, whose package depends on this one
 */
public interface RuledUpstream<N> {

    /** Returns what the broker's own responses show. */
    SessionEvidence evidence();

    /** Returns the upstream that sends a request directly to the broker. */
    N pastRules();
}
