/** Tests of {@code Entities} with Kafka's own messages. */
package dev.wirecord.kafka.entity;
