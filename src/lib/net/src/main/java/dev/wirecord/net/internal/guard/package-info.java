/**
 * Lets guards read a user's own records of Kafka's APIs. Guards are authorization, rules for topics and groups, the
 * record filter, address rewriting and masking. They find fields by Kafka's names and marks, which such a record may lack.
 */
@NullMarked
package dev.wirecord.net.internal.guard;

import org.jspecify.annotations.NullMarked;
