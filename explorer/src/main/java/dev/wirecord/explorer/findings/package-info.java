/**
 * Diagnoses incidents in Kafka traffic: unreachable brokers, security mismatches, waits and errors.
 *
 * <p>Fetch and ShareFetch are due after their {@code MaxWaitMs}, and JoinGroup and SyncGroup after 10 s. CreateTopics,
 * DeleteTopics, CreatePartitions, DeleteRecords and ElectLeaders are due after 5 s. Other requests are due at once.
 * Throttle time and time behind such a request do not count.
 *
 * <p>Errors for protocol steps and no-ops, such as {@code MEMBER_ID_REQUIRED} and {@code TOPIC_ALREADY_EXISTS}, are
 * always routine. These are routine if they stop within 5 s:
 *
 * <ul>
 *   <li>{@code CONCURRENT_TRANSACTIONS}, {@code UNSTABLE_OFFSET_COMMIT}, {@code STALE_MEMBER_EPOCH}, and resets of
 *       fetch or share sessions.
 *   <li>Unknown topics, and leaders or coordinators that moved or are not ready. For clients, the capture must have a
 *       successful retry, and the error must not return three times, each within a minute.
 *   <li>Between brokers, {@code OFFSET_OUT_OF_RANGE} and stale epochs or ISR changes.
 * </ul>
 *
 * <p>A broker that delays only writes ranks lower among the findings, because it may be waiting for a follower.
 *
 * <p>Each check tracks up to 1,000 brokers, clients or groups. The check for uncontacted brokers tracks 5,000 clients
 * and 10,000 client-broker pairs. The check for stalls tracks 5,000 connections and 20,000 connection-partition pairs.
 * Assignments are checked for 500 topics per group. Errors beyond 1,000 rows are merged by error and API.
 */
@NullMarked
package dev.wirecord.explorer.findings;

import org.jspecify.annotations.NullMarked;
