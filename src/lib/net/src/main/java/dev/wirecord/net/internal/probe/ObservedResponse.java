package dev.wirecord.net.internal.probe;

import dev.wirecord.conversation.KafkaError;
import java.util.Optional;
import java.util.Set;

/**
 * The response to a request, after the rules.
 *
 * @param body the response record; empty with acks=0, or if the connection closes
 * @param errors those in all parts of the response
 * @param isDisconnect whether the connection closes instead
 */
public record ObservedResponse(Optional<Object> body, Set<KafkaError> errors, boolean isDisconnect) {}
