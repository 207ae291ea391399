package dev.wirecord.explorer.find;

/**
 * What the schema of a message says of a Kafka Improvement Proposal.
 *
 * @param proposal the name of the proposal, such as KIP-516
 * @param message the name of the message
 * @param text the sentences that mention it
 */
public record ProposalNote(String proposal, String message, String text) {}
