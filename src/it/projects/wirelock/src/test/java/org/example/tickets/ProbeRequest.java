package org.example.tickets;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

/**
 * A message of the tests, which are compiled with the arguments of the main sources.
 *
 * @param show which show to ask for
 */
@KafkaMessage(apiKey = 1011, type = MessageType.REQUEST, versions = "0", flexible = "none")
record ProbeRequest(String show) {}
