/**
 * The model of a Kafka message, for tools that work on schemas instead of records.
 *
 * <p>A {@link dev.wirecord.schema.MessageSchema} has a {@link dev.wirecord.schema.MessageType} and a
 * {@link dev.wirecord.schema.StructSchema}. Each {@link dev.wirecord.schema.FieldSchema} has
 * {@link dev.wirecord.schema.Versions}, an {@link dev.wirecord.schema.EntityType} and a
 * {@link dev.wirecord.schema.FieldType}, which is a struct, a {@link dev.wirecord.schema.ScalarType} or an
 * {@link dev.wirecord.schema.ArrayType}. {@link dev.wirecord.schema.FieldHints} recognizes enums and error codes, and
 * {@link dev.wirecord.schema.DefaultValues} parses defaults.
 *
 * <p>Only generated code needs {@link dev.wirecord.schema.FieldSchemaBuilder} and
 * {@link dev.wirecord.schema.MinimumSizes}.
 */
package dev.wirecord.schema;
