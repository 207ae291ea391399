package org.example.tickets;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.TaggedFields;

/** A consumer's copy, with fewer fields, a wider type, and the field that the original has removed. */
@KafkaEvent(byName = true, copyOf = "TicketSold.json")
public record Ticket(String seat, String id, Long discount, TaggedFields unknown) {}
