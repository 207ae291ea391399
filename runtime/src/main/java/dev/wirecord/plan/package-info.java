/**
 * Compiled field plans, which skip to the fields of a frame and splice in replacements without decoding the rest. Not
 * exported.
 */
@NullMarked
package dev.wirecord.plan;

import org.jspecify.annotations.NullMarked;
