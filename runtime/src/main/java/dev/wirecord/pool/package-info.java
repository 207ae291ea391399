/** The writers that methods borrow to return a {@code byte[]}. Not exported. */
@NullMarked
package dev.wirecord.pool;

import org.jspecify.annotations.NullMarked;
