/**
 * Checks each table of Kafka facts against the newest Kafka release and against every catalog, because all catalogs stay in use.
 * The upgrade command prints the failure messages as the list of manual work.
 */
package dev.wirecord.upgrade;
