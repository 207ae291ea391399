/**
 * What all processors share about one compilation: its options, the types and messages that it compiles, and the errors for
 * missing types and unexpected exceptions.
 */
package dev.wirecord.processor.compilation;
