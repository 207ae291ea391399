/** Compares facts about Kafka with its own classes. */
package dev.wirecord.explorer.facts;
