/** Decides whether and in which round a record gets its builder and its index. */
package dev.wirecord.processor.companion;
