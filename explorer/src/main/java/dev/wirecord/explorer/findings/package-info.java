/**
 * Diagnoses incidents in Kafka traffic: unreachable brokers, security mismatches, waits and errors.
 *
 * <p>The manual's page of findings has the thresholds and limits.
 */
@NullMarked
package dev.wirecord.explorer.findings;

import org.jspecify.annotations.NullMarked;
