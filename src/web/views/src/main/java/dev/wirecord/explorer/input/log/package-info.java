/** Parsers for logs and JSON: broker request logs, client debug logs and the command's own output. */
package dev.wirecord.explorer.input.log;
