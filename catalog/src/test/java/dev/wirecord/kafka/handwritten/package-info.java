/** Tests the compiler's notes about hand-written records of Kafka's APIs against kafka-clients. */
package dev.wirecord.kafka.handwritten;
