/** The data APIs: Produce, Fetch and offset lookups. */
@NullMarked
package dev.wirecord.net.mock.data;

import org.jspecify.annotations.NullMarked;
