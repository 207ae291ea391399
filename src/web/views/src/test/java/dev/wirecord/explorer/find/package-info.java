/** What is found is compared with Kafka's own schemas. */
package dev.wirecord.explorer.find;
