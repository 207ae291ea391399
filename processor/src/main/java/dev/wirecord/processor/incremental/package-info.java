/** Finds what earlier compilations have left stale, unfinished or removed in the output directory. */
package dev.wirecord.processor.incremental;
