/** Builds error responses from the schemas of a request and its response. Not public API. */
@NullMarked
package dev.wirecord.rejection;

import org.jspecify.annotations.NullMarked;
