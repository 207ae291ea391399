/**
 * Compares an event that has {@code copyOf} with the exported schema of its original. {@code Original} reads that file,
 * {@code StoredTypes} decides which type reads which, and {@code CopyCheck} reports each member that disagrees.
 * {@code MissingValues} adds to the export what its fields do not show.
 */
package dev.wirecord.processor.copy;
