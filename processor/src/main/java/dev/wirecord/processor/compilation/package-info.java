/**
 * The state that the steps share, in {@code Compilation}: the types that are compiled, the output directory and the messages in
 * it. Also the options, and the errors for missing types and unexpected exceptions.
 */
package dev.wirecord.processor.compilation;
