/**
 * Plugins for Kafka's console tools: {@link dev.wirecord.console.WirecordFormatter} prints records as JSON lines, and
 * {@link dev.wirecord.console.WirecordReader} produces them.
 */
@NullMarked
package dev.wirecord.console;

import org.jspecify.annotations.NullMarked;
