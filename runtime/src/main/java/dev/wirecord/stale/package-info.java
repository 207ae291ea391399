/** Detects a codec that no longer matches its classes, for the libraries that encode and decode with it. Not for programs. */
@NullMarked
package dev.wirecord.stale;

import org.jspecify.annotations.NullMarked;
