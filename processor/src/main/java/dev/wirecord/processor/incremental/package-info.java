/** What earlier compilations left in the output directory, and which of it is stale. */
package dev.wirecord.processor.incremental;
