/** Diagnoses incidents in Kafka traffic: unreachable brokers, security mismatches, waits and errors. */
@NullMarked
package dev.wirecord.explorer.findings;

import org.jspecify.annotations.NullMarked;
