/** The transaction coordinator (KIP-98, KIP-890). */
@NullMarked
package dev.wirecord.net.mock.transaction;

import org.jspecify.annotations.NullMarked;
