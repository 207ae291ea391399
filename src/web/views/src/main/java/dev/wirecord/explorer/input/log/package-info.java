/** Parsers for logs and JSON: broker request logs, client debug logs and the command's own output. Internal: its types may change in any release. */
package dev.wirecord.explorer.input.log;
