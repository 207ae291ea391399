/** Builds error responses from the schemas of a request and its response. Not exported. */
@NullMarked
package dev.wirecord.rejection;

import org.jspecify.annotations.NullMarked;
