/** Writes an emitted class as a source file that compiles with any encoding, and beside any names of the user's. */
package dev.wirecord.processor.source;
