package dev.wirecord.processor.emit;

/**
 * A way to write an array of structs. Each has a write method of its own.
 *
 * @param compact whether its length is compact, which depends on the struct that has it
 * @param sorted whether it is a set
 */
record ArrayForm(boolean compact, boolean sorted) {}
