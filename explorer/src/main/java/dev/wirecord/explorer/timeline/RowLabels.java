package dev.wirecord.explorer.timeline;

/**
 * The parts of a row that {@link TimelineRow}, a released record, cannot be extended by.
 *
 * @param broker the broker's address and node id; empty if unknown
 * @param names the first topics and groups
 * @param remarks what could not be decoded, and why the response is missing
 * @param keys the keys of all {@link RowFilter} options that match the row, separated by spaces
 * @param isUndecoded whether a frame is truncated, malformed or of an unknown version
 */
public record RowLabels(String broker, String names, String remarks, String keys, boolean isUndecoded) {}
