/**
 * Checks each table of Kafka facts against the catalog and Kafka's jars.
 * The upgrade command prints the failure messages as the list of manual work.
 */
package dev.wirecord.upgrade;
