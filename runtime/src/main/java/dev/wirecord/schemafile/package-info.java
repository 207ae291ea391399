/**
 * Rules of Kafka's schema files, shared by the processor's importer and the run-time loader in wirecord-json.
 * This package is not API.
 */
package dev.wirecord.schemafile;
