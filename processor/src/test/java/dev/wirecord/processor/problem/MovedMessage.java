package dev.wirecord.processor.problem;

import dev.wirecord.annotation.KafkaEvent;

/** A message on the class path, for the problems whose options name <code>${tests}</code>. */
@KafkaEvent(byName = false)
record MovedMessage() {}
