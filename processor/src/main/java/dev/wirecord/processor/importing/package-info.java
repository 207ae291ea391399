/** Finds the schema files that a compilation imports with {@code @KafkaSchemas}, or names in {@code copyOf}. */
package dev.wirecord.processor.importing;
